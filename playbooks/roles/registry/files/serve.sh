#!/bin/sh
# serve.sh CONFIGURATION [MARK]: runs a registry, but only while it sees the mark of its volume. Without the volume it would deny all images and
# keep pushes to itself; and it sees a volume that was mounted anew only when it is started anew.
if [ -n "$2" ]; then
  cat "$2" >/dev/null || exit
  (
    while [ -e "$2" ]; do sleep 2; done
    kill $$
  ) &
fi
exec registry serve "$1"
