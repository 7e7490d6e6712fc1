"""Prints the options and return values of the installed Ansible's plugins. Reads {"kind": …, "names": […]} (see _specs.ts)."""

import contextlib
import importlib
import json
import re
import sys
from pathlib import Path

from ansible.module_utils import basic
from ansible.plugins import loader
from ansible.utils.plugin_docs import get_docstring

# Ansible documents free-form text and arbitrary keys under these names, which no task can pass.
PLACEHOLDERS = {"free_form", "free-form", "key_value"}


class Constructed(BaseException):
    """Ends a module's main() as soon as it has declared its arguments."""


def declare(_module, argument_spec, *_args, **_kwargs):
    raise Constructed(argument_spec)


def declared_options(name):
    """The argument spec in a module's code, which may have options and aliases that its documentation omits."""
    collection, _, short = name.rpartition(".")
    package = "ansible.modules" if collection == "ansible.builtin" else f"ansible_collections.{collection}.plugins.modules"
    main = getattr(importlib.import_module(f"{package}.{short}"), "main", None)
    if main is None:
        return {}
    try:
        with contextlib.redirect_stdout(sys.stderr):
            main()
    except Constructed as constructed:
        return {key: option for key, option in constructed.args[0].items() if not key.startswith("_")}
    raise RuntimeError(f"{name} declared no arguments")


def options(documented, declared):
    found = []
    # The code may call an option by a name that is documented as its alias.
    primary = {alias: name for name, option in documented.items() for alias in option.get("aliases", ())}
    declared = {name if name in documented else primary.get(name, name): option for name, option in declared.items()}
    for name in sorted({*documented, *declared} - PLACEHOLDERS):
        docs, code = documented.get(name, {}), declared.get(name, {})
        both = {**code, **docs}
        found.append(
            {
                "name": name,
                "aliases": sorted({*docs.get("aliases", ()), *code.get("aliases", ())} - {name}),
                "type": both["type"] if isinstance(both.get("type"), str) else "str",
                "required": bool(both.get("required")),
                "default": both.get("default"),
                "choices": list(both.get("choices") or ()),
                "suboptions": options(docs.get("suboptions") or {}, code.get("options") or {}),
            }
        )
    return found


def returned(fields, code):
    """The fields that every successful run returns. The documentation also lists some that the code never sets."""
    for name, field in (fields or {}).items():
        if re.match(r"(always|(on |when )?success|changed)\b", str(field.get("returned", "")), re.IGNORECASE):
            if re.search(rf"\b{re.escape(name)}\b", code):
                yield name
            yield from returned(field.get("contains"), code)


def spec(kind, name):
    path = getattr(loader, f"{kind}_loader").find_plugin(name)
    if path is None:
        return None
    docs, _examples, returns, _metadata = get_docstring(
        path, loader.fragment_loader, collection_name=name.rpartition(".")[0], plugin_type=kind
    )
    action = loader.action_loader.find_plugin(name) if kind == "module" else None
    source = "".join(Path(file).read_text() for file in (path, action) if file)
    code = re.sub(r"^(DOCUMENTATION|EXAMPLES|RETURN) = r?('''|\"\"\").*?\2", "", source, flags=re.DOTALL | re.MULTILINE)
    declared = declared_options(name) if kind == "module" else {}
    return {"options": options(docs.get("options") or {}, declared), "returns": sorted(set(returned(returns, code)))}


loader.init_plugin_loader()
basic.AnsibleModule.__init__ = declare
question = json.load(sys.stdin)
specs = {name: spec(question["kind"], name) for name in question["names"]}
json.dump({name: one for name, one in specs.items() if one}, sys.stdout, default=str)
