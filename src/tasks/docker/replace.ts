import { raw, sh } from '../../hosts/shell/sh.ts';

/** How to make a new container. */
export interface Creation {
  /** Creates the container, and starts it if it is to run. Prints why it failed. */
  readonly script: string;
  readonly isAutoRemoved: boolean;
  /** Names that must exist exactly: docker also reads a name as the beginning of another object's ID. */
  readonly requiredNames: Readonly<Record<'container' | 'network', readonly string[]>>;
}

/** What to do with a container; all decisions were made before. */
interface ReplaceOptions {
  readonly name: string;
  readonly creation: Creation;
  /** Whether the creation starts the new container. */
  readonly start: boolean;
  readonly stopTimeoutSeconds: number | undefined;
  /** How long a new container must run before the old one is removed. */
  readonly settleSeconds: number;
}

/** The name under which the old container is kept, stopped, until the new one runs. */
export const backupName = (name: string): string => `${name}.kplay-old`;

const stopOf = (seconds: number | undefined): string => (seconds === undefined ? 'docker stop' : `docker stop -t ${seconds}`);

/** docker accepts the beginning of any id as a name. So each command gets the container's id, which is looked up by the exact name. */
const START = `die() { printf '%s\\n' "$1" >&2; exit 1; }
id_of() {
  named=$(docker container inspect --format '{{.Name}} {{.Id}}' -- "$1" 2>/dev/null)
  case $named in "/$1 "*) printf %s "\${named#* }" ;; *) return 1 ;; esac
}`;

/**
 * A container that keeps failing says so within its first seconds: it restarts, or is gone with a status that is not 0. One that a restart
 * policy keeps up must be running.
 */
const SETTLED = `settled() {
  left=$settle
  while :; do
    state=$(docker container inspect --format '{{.State.Running}} {{.State.Restarting}} {{.RestartCount}} {{.State.ExitCode}} {{.HostConfig.RestartPolicy.Name}}' -- "$new" 2>/dev/null) ||
      { [ -n "$auto" ]; return; }
    case $state in
      "true false 0 "*) ;;
      "false false 0 0 no" | "false false 0 0 on-failure" | "false false 0 0 ") return 0 ;;
      *) return 1 ;;
    esac
    [ "$left" -gt 0 ] || return 0
    left=$((left - 1)); sleep 1
  done
}`;

/**
 * Runs a container in the place of the one of its name, if there is one: that is stopped and set aside under another name, and comes back
 * when the new one cannot run. One that a killed run left aside counts as the one of before. Prints the new container's inspect.
 */
export const replaceScript = ({
  name,
  creation: { script, isAutoRemoved, requiredNames },
  start,
  stopTimeoutSeconds,
  settleSeconds,
}: ReplaceOptions): string => sh`name=${name} old=${backupName(name)} settle=${settleSeconds} was= auto= aside=
${raw(START)}
${raw(SETTLED)}
stop() { ${raw(stopOf(stopTimeoutSeconds))} "$1" >/dev/null; }
back() {
  case $1 in *'is already in use by container'*) die "$1; another process has created a container of this name, which kplay left in place" ;; esac
  said=
  if new=$(id_of "$name"); then
    said=$(docker logs --tail 20 -- "$new" 2>&1)
    docker rm -f -- "$new" >/dev/null 2>&1
  fi
  [ -n "$aside" ] || die "$1; there was no container of this name before. $said"
  docker rename "$aside" "$name" >&2 || die "$1; the previous container is still named $old: renaming it back failed"
  [ -z "$was" ] || docker start "$aside" >/dev/null || die "$1; the previous container was restored, but does not start"
  die "$1; the previous container was restored. $said"
}
${raw(requiredNames.container.map(other => sh`id_of ${other} >/dev/null || die ${`there is no container ${other}`}`).join('\n'))}
${raw(requiredNames.network.map(other => sh`[ "$(docker network inspect --format '{{.Name}}' -- ${other} 2>/dev/null)" = ${other} ] || die ${`there is no network ${other}`}`).join('\n'))}
there=$(docker container inspect --format '{{.Name}} {{.Id}} {{.State.Running}} {{.HostConfig.AutoRemove}}' -- "$name" "$old" 2>/dev/null)
now= left=
set -- $there
while [ $# -gt 3 ]; do
  case $1 in
    "/$name") now=$2; [ "$3" != true ] || was=yes; [ "$4" != true ] || auto=yes ;;
    "/$old") left=$2 ;;
  esac
  shift 4
done
if [ -n "$now" ]; then
  if [ -n "$left" ]; then docker rm -f -- "$left" >/dev/null || die "the container $old of an earlier run cannot be removed"; fi
  # Its name says first that it is to go: whoever is cut off after that leaves one that somebody knows how to bring back.
  # One that ends again and again has no network between its starts, and then docker renames it only when it is stopped.
  [ -n "$auto" ] || docker rename "$now" "$old" 2>/dev/null || { stop "$now"; docker rename "$now" "$old"; } || {
    [ -z "$was" ] || docker start "$now" >/dev/null
    die "the container $name cannot be renamed"
  }
  stop "$now" || {
    [ -n "$auto" ] || docker rename "$now" "$name"
    die "the container $name cannot be stopped"
  }
  if [ -n "$auto" ]; then
    left=50
    while id_of "$name" >/dev/null && [ "$left" -gt 0 ]; do left=$((left - 1)); sleep 1; done
  else
    aside=$now
  fi
elif [ -n "$left" ]; then
  was=yes aside=$left
  stop "$left" || die "the container $old of an earlier run cannot be stopped"
fi
auto=${isAutoRemoved ? 'yes' : ''}
create() {
${raw(script)}
}
out=$(create 2>&1) ||
  back "docker cannot run the container: $(printf '%s\n' "$out" | sed "/^See 'docker /d")"
new=$(id_of "$name")
${raw(start ? '[ -z "$aside" ] || settled || back "the container does not keep running"' : ':')}
if [ -n "$aside" ]; then docker rm -f -- "$aside" >/dev/null || die "the container $old, now replaced, cannot be removed"; fi
docker container inspect -- "$new" || [ -n "$auto" ]`;

/** Removes the container that an earlier run has renamed and left. Its name cannot be the beginning of an id. */
export const forgetScript = (name: string, id: string): string =>
  sh`docker rm -f -- ${backupName(name)} >/dev/null && docker container inspect -- ${id}`;

export const startScript = (id: string, paused: boolean): string =>
  paused
    ? sh`docker unpause ${id} >/dev/null && docker container inspect -- ${id}`
    : sh`docker start ${id} >/dev/null && docker container inspect -- ${id}`;

export const stopScript = (id: string, seconds: number | undefined): string =>
  sh`${raw(stopOf(seconds))} ${id} >/dev/null && docker container inspect -- ${id}`;

export const restartScript = (id: string, seconds: number | undefined): string =>
  sh`docker restart ${raw(seconds === undefined ? '' : `-t ${seconds}`)} ${id} >/dev/null && docker container inspect -- ${id}`;

export const inspectScript = (id: string): string => sh`docker container inspect -- ${id}`;

/** Stops the container first, with its stop timeout, and keeps its volumes. */
export const removeScript = (name: string, seconds: number | undefined): string => sh`${raw(START)}
for name in ${[name, backupName(name)]}; do
  id=$(id_of "$name") || continue
  [ "$(docker container inspect --format '{{.State.Running}}' -- "$id" 2>/dev/null)" != true ] ||
    ${raw(stopOf(seconds))} "$id" >/dev/null || die "the container $name cannot be stopped"
  id_of "$name" >/dev/null || continue
  docker rm -f -- "$id" >/dev/null || ! id_of "$name" >/dev/null || die "the container $name cannot be removed"
done`;

/** Pulls, and reports what went wrong. An image in use stays until its containers are replaced. */
export const pullScript = (reference: string, platform: string | undefined): string =>
  sh`docker pull ${platform === undefined ? [] : [`--platform=${platform}`]} ${reference} >&2`;

/** After a pull: replaces the container if the reference now means another image, otherwise makes the other changes. */
export const unlessSameImage = (
  id: string,
  reference: string,
  replace: string,
  rest: readonly string[],
): string => sh`if [ "$(docker image inspect --format '{{.Id}}' -- ${reference})" != "$(docker container inspect --format '{{.Image}}' -- ${id})" ]; then
${raw(replace)}
else
${raw(rest.length > 0 ? rest.join(' &&\n') : inspectScript(id))}
fi`;
