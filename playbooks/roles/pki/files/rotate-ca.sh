#!/bin/sh
# rotate-ca.sh trusted|tokens|sign|forgotten|done PKI_DIR CA...: runs one phase of a CA rotation on the controller.
# Prints what it changed. Repeating a completed phase changes nothing.
set -eu
umask 077
step=$1
cd "$2"
shift 2
trusted=sa.pub
for name; do trusted="$trusted $name.crt"; done

# take FILE...: replaces each file with its version from next/, and keeps the previous one.
take() {
  old=retired.$(date +%Y%m%d)
  mkdir -p "$old/etcd"
  for file; do
    [ -e "next/$file" ] || continue
    [ -e "$old/$file" ] || cp -p "$file" "$old/$file"
    mv "next/$file" "$file"
  done
}
case $step in
  trusted)
    [ ! -d trusted ] || exit 0
    rm -rf trusted.part
    mkdir -p trusted.part/etcd
    for file in $trusted; do cat "$file" "next/$file" >"trusted.part/$file"; done
    mv trusted.part trusted
    echo 'The old and the new CAs are trusted'
    ;;
  tokens)
    [ -e next/sa.pub ] || exit 0
    take sa.key sa.pub
    echo "The new key signs service account tokens. The previous key is in $old"
    ;;
  sign)
    [ -d next ] || exit 0
    for name; do take "$name.key" "$name.crt"; done
    # The next run of role pki creates a new CA for signing requests.
    for file in csr-ca.crt csr-ca.key; do [ ! -e "$file" ] || mv "$file" "$old/$file"; done
    rm -r next
    echo "The new CAs sign certificates. The previous CAs are in $old"
    ;;
  forgotten)
    [ -d trusted ] || exit 0
    for file in $trusted; do
      cmp -s "$file" "trusted/$file" || { cp "$file" "trusted/$file" && echo "$file: removed the previous version from the trust bundle"; }
    done
    ;;
  done) [ ! -d trusted ] || { rm -r trusted && echo 'The CA rotation is complete'; } ;;
esac
