import type { Plain } from '../../model/module.ts';
import { sh } from '../../hosts/shell/sh.ts';

/**
 * A shell command that posts JSON to the Docker Engine API, and prints the response to stderr if the request fails. docker's options cannot
 * express all that community.docker sends, such as an entrypoint of several words, and they would show `env` in the process list.
 *
 * `dial-stdio` connects to the engine that the docker client is configured for. The engine cancels a request when its input ends, so the
 * pipe is reopened for writing too, and never ends. With HTTP/1.0 the engine closes the connection after its response.
 */
export const post = (path: string, body: Plain): string => {
  const json = JSON.stringify(body);
  const head = `POST ${path} HTTP/1.0\\r\\nHost: docker\\r\\nContent-Type: application/json\\r\\nContent-Length: ${Buffer.byteLength(json)}`;
  return sh`{
  response=$(printf '%b\r\n\r\n%s' ${head} ${json} | docker system dial-stdio 0<>/dev/stdin)
  case $response in
    "HTTP/1."?" 2"*) ;;
    *) printf '%s\n' "$response" | sed -n 's/^{"message":"\(.*\)"}$/\1/p; 1s/^HTTP.... //p' | tail -n 1 >&2; false ;;
  esac
}`;
};
