# SECONDS NAME STATE DAEMON...: waits, in Ceph's image, until STATE holds of these daemons of the host NAME. In the end it prints why it does not.
#   up         each says itself that it is at work: the monitors may still speak of the process before it
#   spare      Ceph serves without them
#   recovered  they are up, and all data have their copies
end=$(($(date +%s) + $1)) name=$2
shift 2
ask() { timeout 60 ceph "$@"; }

up() {
  for daemon; do
    case $daemon in
      mon) question=mon_status answer='"state": "(leader|peon)"' ;;
      mgr) question=version answer=version ;;
      mds) question=status answer='"state": "up:(active|standby)' ;;
      osd-*) question=status answer='"state": "active"' ;;
    esac
    ask --admin-daemon "$daemon/socket" $question 2>/dev/null | grep -qE "$answer" || { echo "ceph-$daemon is not ready"; return 1; }
  done
}

# Data that only lie in the wrong place have all their copies. Placement groups show in the health a minute late.
whole() {
  said=$(ask health detail && ask pg stat) || return
  ! echo "$said" | grep -E 'MON_DOWN|OSD_DOWN|pgs: .*(degraded|undersized|peer|activating|creating|stale|down|incomplete|unknown)'
}

spare() {
  osds=
  for daemon; do
    case $daemon in
      mon | mds) ask "$daemon" ok-to-stop "$name" >/dev/null || return ;;
      osd-*) osds="$osds ${daemon#osd-}" ;;
    esac
  done
  [ -n "$osds" ] || return 0
  # Where these are what is ill, a restart may be the cure.
  { whole || ! up "$@"; } && ask osd ok-to-stop $osds >/dev/null
}

# OSDs report every five seconds.
recovered() { up "$@" && sleep 6 && whole; }

until why=$("$@" 2>&1 </dev/null); do
  [ "$(date +%s)" -lt "$end" ] || { echo "${why:-Ceph does not respond}"; exit 1; }
  sleep 3
done
