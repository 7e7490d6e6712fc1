#!/bin/sh
# certificate.sh NAME CERTIFICATE [AUTHORITY]: would a client that asks for this name or address take it?
case $1 in *[!0-9.]*) kind=hostname ;; *) kind=ip ;; esac
exec openssl verify -purpose sslserver "-verify_$kind" "$1" ${3:+-CAfile "$3"} -untrusted "$2" "$2"
