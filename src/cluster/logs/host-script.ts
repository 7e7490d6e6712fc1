import { raw, sh } from '../../hosts/shell/sh.ts';
import type { Query } from './line.ts';

export interface Folders {
  readonly pods: string;
  /** Docker's data-root. */
  readonly docker: string;
}

/** Runtimes split long lines, and write local time or UTC. Prints the time and text of each reassembled line that matches. */
const WHOLE_LINES = String.raw`
function finish(stream) {
  since = ENVIRON[began[stream] ~ /Z$/ ? "since_utc" : "since_local"]
  if (began[stream] >= since && (ENVIRON["wanted"] == "" || index(text[stream], ENVIRON["wanted"]))) print began[stream], text[stream]
  began[stream] = text[stream] = ""
}
function piece(time, stream, more, ends) {
  if (began[stream] == "") began[stream] = time
  text[stream] = text[stream] more
  if (ends) finish(stream)
}
/^[0-9][^ ]* std(out|err) [FP]/ { piece($1, $2, substr($0, length($1 $2 $3) + 4), $3 ~ /^F/) }
/^[{]"log":".*Z"[}]$/ {
  end = index($0, "\",\"stream\":\"")
  count = split(substr($0, end), words, "\"")
  piece(words[count - 1], words[5], substr($0, 9, end - 9), substr($0, end - 2, 2) == "\\n")
}
END { finish("stdout"); finish("stderr") }`;

const FUNCTIONS = sh`
# $1: a heading, $2: text to look for, then files.
lines_of() {
  echo "= $1"
  wanted=$2
  shift 2
  stat -L -c '%Y %n' "$@" 2>/dev/null | sort -s -n -k 1,1 | while read -r changed file; do
    [ "$changed" -ge "$since" ] || continue
    case $file in *.tmp) ;; *.gz) gzip -dc "$file" ;; *) cat "$file" ;; esac
  done | tr -d '\000' | wanted=$wanted awk ${WHOLE_LINES} | tail -n "$tail"
}
# containerd knows the labels of pods without the API.
pods_with() {
  command -v ctr >/dev/null || return 0
  for sandbox in $(timeout 10 ctr -n k8s.io containers ls -q "$@"); do timeout 10 ctr -n k8s.io containers info "$sandbox"; done |
    sed -n 's/.*"io.kubernetes.pod.uid": "\(.*\)".*/\1/p'
}
is_wanted() {
  case $name in '' | "$pod") return ;; esac
  case $labelled in *"$uid"*) return ;; esac
  [ "$container" = "$name" ] || return
  this="labels.\"io.kubernetes.pod.uid\"==\"$uid\""
  [ -z "$(pods_with "$this,labels.\"app.kubernetes.io/name\"" "$this,labels.app")" ]
}
pods() {
  [ -z "$name" ] || labelled=$(pods_with "labels.\"app.kubernetes.io/name\"==\"$name\"" "labels.app==\"$name\"")
  printf '%s\n' *_*_*/* | while IFS=_/ read -r space pod uid container; do
    case $namespace in '' | "$space") ;; *) continue ;; esac
    folder=$space"_"$pod"_"$uid/$container
    ! is_wanted || lines_of "pod $space/$pod/$container" "$1" "$folder"/*.log.* "$folder"/*.log
  done
}
# From its files: Docker may be what is down. One that a unit runs in the foreground has its lines in the journal.
containers() {
  for id in *; do
    [ -f "$id/config.v2.json" ] && ! grep -q '"AttachStdout":true.*"kplay.config"' "$id/config.v2.json" || continue
    container=$(sed 's|.*"Name":"/\([^"]*\)".*|\1|' "$id/config.v2.json")
    case $name in '' | "$container") lines_of "docker $container" "$1" "$id"/*-json.log.* "$id"/*-json.log ;; esac
  done
}
journal() {
  command -v journalctl >/dev/null || return 0
  echo '= journal'
  [ -z "$name" ] || set -- "$@" "_SYSTEMD_UNIT=$name.service" + "UNIT=$name.service" + "SYSLOG_IDENTIFIER=$name" + "CONTAINER_NAME=$name"
  journalctl --quiet --reverse --since "@$since" --all --output json \
    --output-fields MESSAGE,UNIT,_SYSTEMD_UNIT,SYSLOG_IDENTIFIER,CONTAINER_NAME "$@" | head -n "$tail"
}`;

/** Prints the host's time in seconds, then for each source `= KIND NAME` and its newest lines. */
export const hostScript = ({ name = '', namespace = '', grep, since, tail }: Query, folders: Folders): string => {
  const search = grep === '' ? [] : ['--case-sensitive=true', `--grep=${grep.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')}`];
  return sh`${raw(FUNCTIONS)}
name=${name} namespace=${namespace} tail=${tail} since=${Math.floor(Date.parse(since) / 1000)}
export LC_ALL=C since_utc=${since.slice(0, 19)} since_local="$(date -d "@$since" +%Y-%m-%dT%H:%M:%S)"
[ "$(id -u)" = 0 ] || echo 'only root can read all logs: use --become' >&2
date +%s
[ ! -d ${folders.pods} ] || (cd ${folders.pods} && pods ${grep})
[ -z "$namespace" ] || exit 0
[ ! -d ${folders.docker}/containers ] || (cd ${folders.docker}/containers && containers ${asDockerWrites(grep)})
journal ${search}`;
};

const asDockerWrites = (text: string): string =>
  text.replaceAll(/["\\]/g, '\\$&').replaceAll(/[<>&\t]/g, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
