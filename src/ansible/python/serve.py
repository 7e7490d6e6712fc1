"""Runs plugins of the user's own ansible-core. kplay asks in lines of JSON on stdin, and reads the answers on stdout.

A request is {"do": NAME, …}, its answer {"value": …} or {"error": TEXT, "classes": […]}. In between this side may ask for a part of a mapping that
kplay holds: {"ask": HANDLE, "key": …}, or without a key for all keys. What kplay does to answer may lead to further requests.

Action plugins take their time, and many run at once: each has a process of its own, and a connection to kplay (kplay_actions.py).
"""

import base64
import functools
import json
import os
import select
import shutil
import signal
import socket
import sys
import tempfile
from collections.abc import Sequence

# What plugins print goes where messages go.
ANSWERS = os.fdopen(os.dup(1), 'w', encoding='ascii')
REQUESTS = os.fdopen(os.dup(0), 'r', encoding='utf-8')
os.dup2(2, 1)
os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
# Ctrl-C reaches this process too: it ends a plugin, and is none of its business in between.
signal.signal(signal.SIGINT, signal.SIG_IGN)

try:
    from ansible import constants as C
    from ansible import release, template
    from ansible.errors import AnsibleError, AnsibleLookupError
    from ansible.inventory.group import Group
    from ansible.inventory.host import Host
    from ansible.parsing.dataloader import DataLoader
    from ansible.parsing.vault import VaultSecret
    from ansible.plugins import loader as loaders
    from ansible.utils.collection_loader import AnsibleCollectionConfig
    from ansible.vars import plugins as vars_plugins
    from jinja2 import defaults
except ImportError as missing:
    ANSWERS.write(json.dumps({'error': str(missing), 'classes': []}) + '\n')
    sys.exit(1)

# No files beside kplay's own.
sys.dont_write_bytecode, writes = True, sys.dont_write_bytecode
from kplay_channel import KPLAY  # noqa: E402
from kplay_inventory import INVENTORY, describe, variables_of  # noqa: E402
from kplay_values import held, pack, trust_as_template, unpack  # noqa: E402

sys.dont_write_bytecode = writes
READER = DataLoader()


def start(request):
    """Finds the collections that kplay would, and those that Ansible would; reads with the run's vault passwords."""
    loaders.init_plugin_loader(request['collections'])
    READER.set_vault_secrets([(label, VaultSecret(base64.b64decode(password))) for label, password in request['secrets']])
    return release.__version__


def add_folders(request):
    """Makes the plugins known that lie in these folders: filter_plugins and its like, and collections."""
    jinja_plugin.cache_clear()
    for folder in request['folders']:
        loaders.add_all_plugin_dirs(folder)
    AnsibleCollectionConfig.playbook_paths = request['folders']


@functools.cache
def jinja_plugin(kind, name):
    """A filter or test with the file that it is from. Ansible's loader reads the whole collection each time."""
    try:
        plugin = (loaders.filter_loader if kind == 'filter' else loaders.test_loader).get(name)
    except (AnsibleError, KeyError):
        plugin = None
    if plugin:
        return plugin.j2_function, plugin._original_path
    return (defaults.DEFAULT_FILTERS if kind == 'filter' else defaults.DEFAULT_TESTS).get(name), None


def find(request):
    """Where a plugin is from: the path of its file; None if there is no such plugin."""
    kind, name = request['kind'], request['name']
    if kind == 'lookup':
        return loaders.lookup_loader.find_plugin(name)
    function, path = jinja_plugin(kind, name)
    return (path or 'jinja2') if function else None


def call(request):
    """Calls a filter or test."""
    kind, name, tainted = request['kind'], request['name'], request['tainted']
    function, _ = jinja_plugin(kind, name)
    args, named = unpack(request['args'], tainted), unpack(request['named'], tainted)
    # What jinja2.pass_context and its like ask for.
    wanted = getattr(getattr(function, 'jinja_pass_arg', None), 'name', None)
    if wanted is None:
        result = function(*args, **named)
    else:
        result = call_with(wanted, held(request['variables'], tainted), function, (kind, name, args, named))
    return str(result) if kind == 'filter' and name in getattr(C, 'STRING_TYPE_FILTERS', ()) else result


def call_with(wanted, variables, function, call):
    """Calls a plugin that takes a part of Jinja as its first argument."""
    templar = template.Templar(loader=READER, variables=variables)
    kind, name, (value, *args), named = call
    if trust_as_template:
        expression = trust_as_template(f'_value {"|" if kind == "filter" else "is"} {name}(*_args, **_named)')
        return templar.evaluate_expression(expression, local_variables={'_value': value, '_args': args, '_named': named})
    context = templar.environment.from_string('').new_context(variables, shared=True)
    first = {'environment': templar.environment, 'context': context, 'eval_context': context.eval_ctx}[wanted]
    return function(first, value, *args, **named)


def lookup(request):
    """Runs a lookup; its answers are a list."""
    name, tainted = request['name'], request['tainted']
    variables = held(request['variables'], tainted)
    if folder := variables.get('playbook_dir'):
        READER.set_basedir(folder)
    plugin = loaders.lookup_loader.get(name, loader=READER, templar=template.Templar(loader=READER, variables=variables))
    found = plugin.run(unpack(request['args'], tainted), variables=variables, **unpack(request['named'], tainted))
    if isinstance(found, Sequence) and not isinstance(found, (str, bytes)):
        return list(found)
    raise AnsibleLookupError(f"The lookup plugin '{name}' was expected to return a list, got '{type(found)}' instead.")


def share(request):
    INVENTORY.update(unpack(request['inventory'], False), unpack(request['extraVars'], False))


def inventory(request):
    """What an inventory plugin makes of a file and of the sources before it."""
    path, name = request['path'], request['plugin']
    plugin = loaders.inventory_loader.get(name)
    if not plugin:
        raise AnsibleError(f"there is no inventory plugin '{name}'")
    if not plugin.verify_file(path):
        raise AnsibleError(f"the inventory plugin '{name}' takes no file of this name")
    data = INVENTORY.data()
    before = variables_of(data)
    data.current_source = path
    plugin.parse(data, READER, path, cache=request['cache'])
    if hasattr(plugin, 'update_cache_if_changed'):
        plugin.update_cache_if_changed()
    return describe(data, before)


def vars_of(plugin, folder, entity):
    # Until 2.19 there are older kinds of plugins, too.
    if hasattr(vars_plugins, 'get_plugin_vars'):
        return vars_plugins.get_plugin_vars(READER, plugin, folder, [entity])
    return plugin.get_vars(READER, folder, [entity])


def variables(request):
    """What vars plugins say of a host or group, beside host_group_vars, which kplay has: before it and after it."""
    known, name = INVENTORY.manager(READER), request['name']
    entity = (known.get_host(name) or Host(name)) if request['isHost'] else (known.groups.get(name) or Group(name))
    if loaders.vars_loader._paths is None:
        vars_plugins._prime_vars_loader()
    found, at = [{}, {}], 0
    for name in [*loaders.vars_loader._plugin_instance_cache]:
        if name.split('.')[-1] == 'host_group_vars':
            at = 1
        elif plugin := loaders.vars_loader.get(name):
            found[at].update(vars_of(plugin, request['folder'], entity))
    return found


class Workers:
    """Takes connections in a private folder, each for a process that runs one action plugin."""

    def __init__(self):
        self.folder = tempfile.mkdtemp(prefix='kplay-actions-')
        self.listener = socket.socket(socket.AF_UNIX)
        self.listener.bind(self.folder + '/socket')
        self.listener.listen(128)
        self.running = []
        # Loaded once for all that are forked from here.
        sys.dont_write_bytecode, writes = True, sys.dont_write_bytecode
        from kplay_actions import serve

        sys.dont_write_bytecode = writes
        self.serve = serve

    def start(self):
        connection, _ = self.listener.accept()
        # Those of others are waited for by who has started them.
        self.running = [child for child in self.running if os.waitpid(child, os.WNOHANG) == (0, 0)]
        if child := os.fork():
            self.running.append(child)
            connection.close()
            return
        for inherited in (self.listener, ANSWERS, REQUESTS):
            inherited.close()
        self.serve(connection, READER)

    def end(self):
        shutil.rmtree(self.folder, ignore_errors=True)


WORKERS = []


def listen(_):
    """Where connections are taken from now on."""
    WORKERS.append(Workers())
    return WORKERS[0].folder + '/socket'


ACTIONS = {'start': start, 'folders': add_folders, 'share': share, 'listen': listen, 'find': find}
ACTIONS |= {'inventory': inventory, 'call': call, 'lookup': lookup, 'vars': variables}


def answer(request):
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        return {'value': pack(ACTIONS[request['do']](request))}
    except KeyboardInterrupt:
        return {'error': 'interrupted', 'classes': []}
    except Exception as error:
        classes = [f'{each.__module__}.{each.__name__}'.removeprefix('builtins.') for each in type(error).__mro__]
        return {'error': getattr(error, 'message', None) or str(error) or type(error).__name__, 'classes': classes}
    finally:
        signal.signal(signal.SIGINT, before)


def next_request():
    """None once kplay has ended."""
    while WORKERS:
        ready, _, _ = select.select([REQUESTS, WORKERS[0].listener], [], [])
        if REQUESTS in ready:
            break
        WORKERS[0].start()
    line = REQUESTS.readline()
    return json.loads(line) if line else None


KPLAY.requests, KPLAY.answers, KPLAY.answer = REQUESTS, ANSWERS, answer
while request := next_request():
    KPLAY.send(answer(request))
for workers in WORKERS:
    workers.end()
os._exit(0)
