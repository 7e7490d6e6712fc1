#!/bin/sh
# rotate-ca.sh trusted|tokens|sign|forgotten|done FOLDER AUTHORITY...: one step on the controller. Prints what it did; a step that was done does nothing.
set -eu
umask 077
step=$1
cd "$2"
shift 2
trusted=sa.pub
for name; do trusted="$trusted $name.crt"; done

# take FILE...: the new ones take the place of the old ones, which are kept.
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
    echo 'both are trusted'
    ;;
  tokens)
    [ -e next/sa.pub ] || exit 0
    take sa.key sa.pub
    echo "the new key signs tokens; the old one is in $old"
    ;;
  sign)
    [ -d next ] || exit 0
    for name; do take "$name.key" "$name.crt"; done
    rm -r next
    echo "the new authorities sign; the old ones are in $old"
    ;;
  forgotten)
    [ -d trusted ] || exit 0
    for file in $trusted; do
      cmp -s "$file" "trusted/$file" || { cp "$file" "trusted/$file" && echo "$file: only the new one is trusted"; }
    done
    ;;
  done) [ ! -d trusted ] || { rm -r trusted && echo 'all is as ever'; } ;;
esac
