#!/bin/sh
# traffic.sh NODE ADDRESS...: runs in a test pod. Sends 60 kB to each pod and gets it back, which takes full-size packets both ways.
printf 'msg=%060000d' 0 >/dev/shm/message
status=0
while [ $# -gt 0 ]; do
  case $2 in *:*) url="http://[$2]:8080/echo" ;; *) url=http://$2:8080/echo ;; esac
  if ! curl --silent --globoff --max-time 3 --output /dev/null "$url"; then
    echo "cannot reach $2 on $1" >&2
    status=1
  elif [ "$(curl --silent --globoff --max-time 5 --data @/dev/shm/message "$url" | wc -c)" -ne 60000 ]; then
    echo "$2 on $1 answers small requests, but full-size packets are lost: check the MTU" >&2
    status=1
  fi
  shift 2
done
exit $status
