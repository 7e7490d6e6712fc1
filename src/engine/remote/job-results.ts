import { isFields } from '../../model/json.ts';
import type { Fields, JobState, Plain } from '../../model/module.ts';

/*
 * A background job's `results_file`: JSON in Ansible's format, which the host writes, because the job may outlive the run.
 */

/** The content while the job runs. */
export const startedResult = (id: string): string => JSON.stringify({ started: 1, finished: 0, ansible_job_id: id });

/** The content for a job that needed no background process. Other fields may hold the task's arguments, which are never stored. */
export const finishedResult = (changed: boolean, result: Fields): string =>
  JSON.stringify({ changed, ...result }, ['changed', 'failed', 'msg', 'rc', 'stdout', 'stderr']);

/** Prints its input as a JSON string, without the newlines at its end. */
const JSON_STRING = String.raw`LC_ALL=C awk 'BEGIN {
    for (i = 1; i < 32; i++) escape[sprintf("%c", i)] = sprintf("\\u%04x", i)
    escape["\""] = "\\\""; escape["\\"] = "\\\\"
    printf "\""
  }
  NR > 1 { newlines = newlines "\\n" }
  $0 != "" {
    printf "%s", newlines; newlines = ""
    if ($0 !~ /[^ -~]/ && !index($0, "\"") && !index($0, "\\")) { printf "%s", $0; next }
    n = length($0)
    for (i = 1; i <= n; i++) { c = substr($0, i, 1); printf "%s", (c in escape) ? escape[c] : c }
  }
  END { printf "\"" }'`;

/** Prints a module's output. That of a Python module arrives as the JSON list `[rc, stdout, stderr]`. */
const MODULE_OUTPUT = String.raw`LC_ALL=C awk 'NR > 1 || !/^\[/ { print; next }
  { n = length($0)
    for (i = index($0, "\"") + 1; i <= n && (c = substr($0, i, 1)) != "\""; i++) {
      if (c == "\\") { c = substr($0, ++i, 1); c = c == "n" ? "\n" : c == "t" || c == "r" ? " " : c == "u" ? "\\u" : c }
      printf "%s", c
    } }'`;

/**
 * Defines `save FILE`, which replaces the file with its input, and `result PREFIX RC FORMAT`, which prints the result of the step whose
 * output is in PREFIX.out and PREFIX.err. FORMAT `json`: the step prints the result itself. A user's program is announced by the line `ran`.
 */
export const RESULT_FUNCTIONS = `save() { (umask 077; cat >"$1.tmp") && mv -f "$1.tmp" "$1"; }
json_string() { ${JSON_STRING}; }
result() {
  if [ "$3" = json ]; then ${MODULE_OUTPUT} <"$1.out" | sed -n '/^{/,$p' | grep . && return; fi
  if [ "$(head -n 1 "$1.out")" = ran ]; then
    printf '{"changed": true, "rc": %s, "stdout": ' "$2"; sed 1d "$1.out" | json_string
    printf ', "stderr": '; json_string <"$1.err"
    if [ "$2" = 0 ]; then echo ', "msg": ""}'; else echo ', "failed": true, "msg": "non-zero return code"}'; fi
  elif [ "$2" = 0 ]; then echo '{"changed": true}'
  else printf '{"changed": false, "failed": true, "rc": %s, "msg": ' "$2"; cat "$1.out" "$1.err" | json_string; echo '}'
  fi
}`;

/** The state that a results file describes, read as Ansible's async_status reads it. */
export const stateInResults = (content: string): JobState => {
  const result = content.trim() === '' ? { started: 1 } : parsed(content);
  return 'started' in result && !result['finished'] ? { is: 'running' } : { is: 'done', changes: [], result };
};

const parsed = (content: string): Fields => {
  try {
    const value = JSON.parse(content) as Plain;
    if (isFields(value)) return value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return { failed: true, msg: `Could not parse job output: ${content}` };
};
