import { raw, sh } from './sh.ts';

/**
 * Ends what process `pid` started: its descendants, and the sessions that they lead. Sends TERM, waits two seconds, then sends KILL. Does nothing unless `pid`
 * is a child or grandchild of the remote shell `root`, so another process that was given the same number since is safe. With `andRoot`, the remote shell is
 * killed first, so that it starts nothing more. Prints the processes that are still there.
 */
export const killScript = (root: number, pid: number, andRoot: boolean): string =>
  sh`root=${root} leader=${pid} and_root=${andRoot ? 'yes' : 'no'}
${raw(KILL)}`;

/** A member is identified by its process number and its start time, and remains one when its parent ends before it. */
const KILL = `
about() { IFS= read -r line 2>/dev/null <"/proc/$1/stat" || return 1; set -- \${line##*) }; state=$1 parent=$2 session=$4 start=\${20}; }
about "$leader" || exit 0
members=" $leader/$start"
[ "$parent" = "$root" ] || { about "$parent" && [ "$parent" = "$root" ]; } || exit 0
origin=$members
survey() {
  grown=yes
  while [ "$grown" ]; do
    grown= now=
    for process in /proc/[0-9]*; do
      process=\${process#/proc/}
      about "$process" && [ "$state" != Z ] || continue
      case "$origin$members$now " in
        *" $process/$start "*) ;;
        *" $parent/"* | *" $session/"*) grown=yes ;;
        *) continue ;;
      esac
      now="$now $process/$start"
    done
    members=$now
  done
  [ -n "$members" ]
}
left() {
  now=
  for member in $members; do
    about "\${member%/*}" && [ "$state" != Z ] && [ "$start" = "\${member#*/}" ] && now="$now $member"
  done
  members=$now
  [ -n "$members" ]
}
send() {
  list=
  for member in $members; do list="$list \${member%/*}"; done
  kill -$1 $list 2>/dev/null
}
if [ "$and_root" = yes ]; then kill -KILL "$root"; fi
for signal in TERM KILL; do
  survey && send $signal
  round=0
  while left && [ $round -lt 20 ]; do
    if [ $signal = KILL ]; then survey && send KILL; fi
    sleep 0.1 2>/dev/null || sleep 1
    round=$((round + 1))
  done
done
if survey; then echo "$members"; fi`;
