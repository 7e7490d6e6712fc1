"""Records what a plugin can use of the objects that it is handed. The names are those of the objects' own classes, so Ansible's run defines the list."""

import inspect
import json
import os
import re
from collections.abc import Mapping

# Methods that only read, and so can be called.
READS = re.compile(r'(get|is|has|dump|list|raw)(_|$)|(copy|serialize|keys|items|values|clean_copy)$')


def use(subject, name):
    member = getattr(subject, name)
    if callable(member):
        if not READS.match(name):
            return 'method'
        try:
            inspect.signature(member).bind()
        except (TypeError, ValueError):
            return 'method'
        member = member()
    return 'none' if member is None else 'value'


def outcome(function, *args):
    try:
        return function(*args)
    except Exception as error:  # noqa: BLE001 - the failure is the result
        return f'error: {error!r}'


def record(plugin, facts=None, **subjects):
    """`facts` are functions whose results must be equal."""
    found = {f'{plugin} {name}': outcome(lambda function: json.dumps(function()), function) for name, function in (facts or {}).items()}
    for label, subject in subjects.items():
        found[f'{plugin} {label}'] = 'mapping' if isinstance(subject, Mapping) else 'none' if subject is None else 'value'
        found |= {f'{plugin} {label}.{name}': outcome(use, subject, name) for name in dir(subject) if not name.startswith('_')}
    with open(os.environ['PROBE_FILE'], 'a') as file:
        file.write(json.dumps(found) + '\n')
