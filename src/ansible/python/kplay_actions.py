"""Runs one action plugin as Ansible's executor does, in a process of its own. What it does to its host, kplay does for it.

kplay sends the task; this side asks for variables, as elsewhere, and for what is to be done on the host: {"run": COMMAND, …}, {"put": FILE, "to": FILE},
{"fetch": FILE, "to": FILE} or {"module": {…}, …}. It ends with {"result": TEXT}, the plugin's result as JSON.
"""

import json
import os
import pickle
import select
import signal
import sys
import threading
import traceback
from contextlib import nullcontext

from ansible import context, template
from ansible.errors import AnsibleAction, AnsibleActionFail, AnsibleActionSkip, AnsibleConnectionFailure, AnsibleError
from ansible.executor import task_executor
from ansible.inventory.host import Host
from ansible.module_utils.common.text.converters import to_text
from ansible.parsing.ajson import AnsibleJSONEncoder
from ansible.playbook.block import Block
from ansible.playbook.play import Play
from ansible.playbook.play_context import PlayContext
from ansible.playbook.task import Task
from ansible.plugins import loader as loaders
from ansible.plugins.action import ActionBase
from ansible.utils.context_objects import CLIArgs
from ansible.utils.unsafe_proxy import wrap_var
from kplay_channel import KPLAY
from kplay_connection import wire
from kplay_inventory import INVENTORY, TaskVariableManager
from kplay_playbooks import bare_role, default_options
from kplay_values import held, pack, trust_as_template, unpack

try:
    # From 2.19 on warnings and errors are objects. Playbooks see something else.
    from ansible._internal._templating._transform import _type_transform_mapping as SEEN_AS
except ImportError:
    SEEN_AS = {}
try:
    # From 2.21 on the executor has results of a class of its own, and finds its task in what is around it.
    from ansible._internal._task import TaskContext, UnifiedTaskResult
except ImportError:
    TaskContext = None
# From 2.19 on the executor has one that is not for plugins.
Templar = getattr(task_executor, 'TemplateEngine', template.Templar)
# Options of ansible-playbook, and the variables that have their values.
COMMAND_LINE = {'check': 'ansible_check_mode', 'diff': 'ansible_diff_mode', 'tags': 'ansible_run_tags', 'skip_tags': 'ansible_skip_tags'}
HANGUP = getattr(select, 'POLLRDHUP', select.POLLHUP)


def serve(connection, reader):
    """Never returns."""
    # kplay ends this process with all that it has started, by closing the connection; Ctrl-C is for kplay.
    os.setsid()
    signal.signal(signal.SIGINT, signal.default_int_handler)
    done = threading.Event()
    threading.Thread(target=end_with, args=(connection, done), daemon=True).start()
    KPLAY.requests, KPLAY.answers = connection.makefile('r', encoding='utf-8'), connection.makefile('w', encoding='ascii')
    try:
        # The items of a loop come one after the other; this process ends when kplay closes the connection.
        kept = {}
        while True:
            request = KPLAY.receive()
            done.clear()
            how, result = result_of(request, reader, kept)
            if SEEN_AS and isinstance(result, dict):
                result.pop('ansible_parsed', None)
                result.update({name: as_seen(result[name]) for name in ('exception', 'warnings', 'deprecations') if name in result})
            try:
                result = as_json(result)
            except TypeError as error:
                result = as_json({'failed': True, 'msg': why_unpicklable(result) or str(error)})
            done.set()
            KPLAY.send({'result': result, 'how': how})
    except Exception:
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(0)


def end_with(connection, done):
    poll = select.poll()
    poll.register(connection, HANGUP)
    poll.poll()
    if not done.is_set():
        os.killpg(0, signal.SIGTERM)


def as_json(value):
    return json.dumps(value, cls=AnsibleJSONEncoder, vault_to_text=True)


def as_seen(value):
    if type(value) in SEEN_AS:
        value = SEEN_AS[type(value)](value)
    if isinstance(value, dict):
        return {name: as_seen(inner) for name, inner in value.items()}
    return [as_seen(inner) for inner in value] if isinstance(value, (list, tuple)) else value


def why_unpicklable(value):
    """Ansible hands results on by pickling them, and fails with what Python says then."""
    try:
        pickle.dumps(value)
    except Exception as reason:
        return str(reason)
    return None


def result_of(request, reader, kept):
    """The result, and what Ansible makes of it: one that is `final` is not judged by the task's conditions, and `raised` ends the loop around it, too."""
    try:
        return 'returned', run(request, reader, kept)
    except AnsibleAction as error:
        # From 2.20 on the result does not say what the error's kind says.
        kind = {'failed': True} if isinstance(error, AnsibleActionFail) else {'skipped': True} if isinstance(error, AnsibleActionSkip) else {}
        return 'final', {**({'changed': False} if trust_as_template else {}), **kind, 'msg': to_text(error), **error.result}
    except AnsibleConnectionFailure as error:
        return 'final', {'unreachable': True, 'msg': to_text(error)}
    except AnsibleError as error:
        return raised('', {'msg': to_text(error)})
    except Exception as error:
        # As Ansible's executor says it.
        return raised('Unexpected failure during module execution: ', {'msg': to_text(error), 'exception': traceback.format_exc(), 'stdout': ''})


def raised(lead, said):
    """From 2.19 on only the item of a loop has failed."""
    if trust_as_template:
        said.pop('stdout', None)
        return 'final', {**said, 'failed': True, 'changed': False, 'msg': 'Task failed: ' + said['msg']}
    return 'raised', {**said, 'failed': True, 'msg': lead + said['msg']}


def run(request, reader, kept):
    variables = held(request['variables'], False)
    given = unpack(request['task'], False)
    there = variables
    if delegate := given['delegate_to']:
        there = held(request['there'], False)
        variables['ansible_delegated_vars'] = {delegate: there}
    reader.set_basedir(request['folder'])
    context.CLIARGS = CLIArgs({**default_options(), **{option: variables.get(name) for option, name in COMMAND_LINE.items()}, **request['settings']})
    manager = TaskVariableManager(reader, lambda: inventory_of(reader, variables), variables)
    play = Play()
    play.name, play.hosts = variables.get('ansible_play_name'), variables.get('ansible_play_hosts_all')
    play._loader, play._variable_manager = reader, manager
    task = ours(given, unpack(request['args'], request['tainted']), request, play)
    executor = Executor.__new__(Executor)
    templar = Templar(loader=reader, variables=variables)
    state = {
        'host': Host(request['host']),
        'task': task,
        'job_vars': variables,
        'play_context': PlayContext(passwords=request['passwords']).set_task_and_variable_override(task, variables, templar),
        'new_stdin': open(os.devnull),
        'loader': reader,
        'shared_loader_obj': loaders,
        'connection': None,
        'final_q': Unheard(),
        'variable_manager': manager,
    }
    for name, value in state.items():
        setattr(executor, '_' + name, value)
    executor._play_context.post_validate(templar=templar)
    executor._play_context.remote_addr = executor._play_context.remote_addr or request['host']
    templar.available_variables = there
    connection = executor._connection = connected(executor, there, templar, request['connection'], kept)
    executor._set_connection_options(there, templar)
    templar.available_variables = variables
    if request['wired']:
        wire(connection)
    with TaskContext.create(task=task, task_vars=variables, host_name=request['host']) if TaskContext else nullcontext():
        handler = executor._get_action_handler(templar=templar)
        try:
            result = handler.run(task_vars=variables)
        finally:
            handler.cleanup()
        if request['wired'] or not (task.async_val and task.poll) or result.get('skipped') or result.get('failed'):
            return result
        if TaskContext:
            begun = UnifiedTaskResult.from_action_result_dict(result)
            return executor._poll_async_result(utr=begun, templar=templar, task_vars=variables).as_result_dict()
        return executor._poll_async_result(result=result, templar=templar, task_vars=variables)


def inventory_of(reader, variables):
    inventory = INVENTORY.manager(reader)
    inventory.restrict_to_hosts([inventory.get_host(name) for name in variables['ansible_play_batch']])
    return inventory


def connected(executor, variables, templar, name, kept):
    """The connection of the loop's item before, or a new one."""
    known, play_context = kept.get('connection'), executor._play_context
    if known and known.connected and known.matches_name([name]) and known._play_context.remote_addr == play_context.remote_addr:
        known._play_context = play_context
        executor._set_become_plugin(variables, templar, known)
    else:
        known = executor._get_connection(variables, templar, name)
    kept['connection'] = known
    return known


class Executor(task_executor.TaskExecutor):
    # From 2.20 on Ansible's own takes it from elsewhere.
    _task = None


class Unheard:
    """Takes what the executor tells callbacks in between."""

    def send_callback(self, *_):
        pass


def ours(given, args, request, play):
    """The task as its plugin sees it: everything in it is evaluated already."""
    role = request['role'] and bare_role(play, request['role']['name'], request['role']['path'])
    block = Block(play=play, role=role)
    block._dep_chain = [role] if role else None
    task = OurTask(block=block, role=role)
    for part in (block, task):
        part._loader, part._variable_manager = play._loader, play._variable_manager
    # Nothing is inherited any more.
    task._squashed = task._finalized = True
    task.args, task.untemplated_args, task.module_defaults = args, args, []
    task._ds = {'name': given['name'], given['action']: args}
    task.search_path = request['search']
    for name, value in given.items():
        if value is not None:
            setattr(task, name, value)
    # From 2.19 on it is made of the other.
    setattr(task, '_resolved_action' if trust_as_template else 'resolved_action', given['action'])
    task.collections = [*request['collections'], 'ansible.legacy'] if request['collections'] else []
    return task


class OurTask(Task):
    def get_search_path(self):
        return self.search_path

    def get_path(self):
        return self.place


def execute_module(self, module_name=None, module_args=None, tmp=None, task_vars=None, persist_files=False, delete_remote_tmp=None, wrap_async=False, **more):
    """ActionBase's own packs a module and sends it, and makes folders for it. kplay has what modules need on the host, and an interpreter that is warm."""
    if not getattr(self._connection, 'is_wired', False):
        return in_ansibles_way(self, module_name, module_args, None, task_vars, persist_files, None, wrap_async, **more)
    name = module_name or self._task.action
    args = self._task.args if module_args is None else module_args
    variables = {} if task_vars is None else task_vars
    self._update_module_args(name, args, variables, **more)
    found = loaders.module_loader.find_plugin_with_context(name, '.py', collection_list=self._task.collections)
    if not found.plugin_resolved_path:
        raise AnsibleError('The module %s was not found in configured module paths' % name)
    environment = {}
    self._compute_environment_string(environment)
    module = {'name': found.resolved_fqcn, 'file': found.plugin_resolved_path}
    question = {'module': module, 'args': as_json(args), 'environment': pack(environment), 'become': bool(self._connection.become)}
    question |= {'check': args['_ansible_check_mode'], 'diff': bool(args['_ansible_diff']), 'async': bool(wrap_async)}
    data = json.loads(KPLAY.ask(question)['result'])
    data.setdefault('_ansible_parsed', 'module_stdout' not in data)
    if wrap_async:
        data['changed'] = True
    return wrap_var(data)


in_ansibles_way = ActionBase._execute_module
ActionBase._execute_module = execute_module
# Ansible reads the options of a plugin with its class.
for kind, name in ((loaders.connection_loader, 'ssh'), (loaders.connection_loader, 'local'), (loaders.shell_loader, 'sh'), (loaders.become_loader, 'sudo')):
    kind.get(name, class_only=True)
