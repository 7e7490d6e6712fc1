"""Runs steps with Ansible's modules, each in a fork of this process, and prints their results (see _scenario.ts)."""

import importlib
import json
import os
import subprocess
import sys
import traceback

order = json.load(sys.stdin)
# The system's Python has python-apt, and the oracle has Ansible.
sys.path.append(order["packages"])
basic = importlib.import_module("ansible.module_utils.basic")


def run_module(step):
    module = importlib.import_module(step["python"])
    reader, writer = os.pipe()
    child = os.fork()
    if child == 0:
        os.dup2(writer, 1)
        os.environ.update(step["env"])
        arguments = {**step["args"], "_ansible_check_mode": step["check"], "_ansible_remote_tmp": order["tmp"]}
        basic._ANSIBLE_ARGS = json.dumps({"ANSIBLE_MODULE_ARGS": arguments}).encode()
        try:
            module.main()
        except SystemExit:
            pass
        except Exception:  # noqa: BLE001 (AnsiballZ reports any exception as a failed task)
            print(json.dumps({"failed": True, "msg": traceback.format_exc()}))
        sys.stdout.flush()
        os._exit(0)
    os.close(writer)
    with os.fdopen(reader) as stream:
        printed = stream.read()
    os.waitpid(child, 0)
    return json.loads(printed[printed.rindex("\n{") :] if "\n{" in printed else printed)


def shell(script, check):
    return subprocess.run(["sh", "-c", script], check=check, stdout=subprocess.PIPE, text=True, errors="replace").stdout


answers = []
for step in order["steps"]:
    if step["before"]:
        shell(step["before"], check=True)
    answers.append({"result": run_module(step), "state": shell(order["inspect"], check=False)})
json.dump(answers, sys.stdout)
