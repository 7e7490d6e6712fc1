"""Tells a run to callback plugins of the user's own ansible-core. kplay writes what happens as lines of JSON on stdin, and goes on once each is answered
with what the plugins have printed: {"out": TEXT, "err": TEXT}.
"""

import base64
import json
import os
import signal
import sys
import tempfile

ANSWERS = os.fdopen(os.dup(1), 'w', encoding='ascii')
EVENTS = os.fdopen(os.dup(0), 'r', encoding='utf-8')
PRINTED = {name: tempfile.TemporaryFile() for name in ('out', 'err')}
SCREEN = os.dup(2)
os.dup2(PRINTED['out'].fileno(), 1)
os.dup2(PRINTED['err'].fileno(), 2)
os.dup2(os.open(os.devnull, os.O_RDONLY), 0)


def tell_why_it_ends(*error):
    os.dup2(SCREEN, 2)
    sys.__excepthook__(*error)


sys.excepthook = tell_why_it_ends

from ansible import context
from ansible.executor import task_result
from ansible.executor.stats import AggregateStats
from ansible.executor.task_queue_manager import TaskQueueManager
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from ansible.playbook.included_file import IncludedFile
from ansible.playbook.play_context import PlayContext
from ansible.plugins import loader as loaders
from ansible.utils import display
from ansible.utils.collection_loader import AnsibleCollectionConfig
from ansible.utils.context_objects import CLIArgs
from ansible.utils.unsafe_proxy import wrap_var
from ansible.vars.manager import VariableManager

# No files beside kplay's own.
sys.dont_write_bytecode, writes = True, sys.dont_write_bytecode
from kplay_inventory import LazyVariableManager
from kplay_playbooks import Playbooks, default_options

sys.dont_write_bytecode = writes

try:
    # From 2.21 on.
    from ansible._internal._task import HostTaskResult, UnifiedTaskResult
except ImportError:
    # From 2.19 on a result that comes from a host is another class than the one that plugins see.
    raw_result = getattr(task_result, '_RawTaskResult', None) or task_result.TaskResult
else:

    def raw_result(host, task, fields, _):
        return HostTaskResult(host=host, task=task, utr=UnifiedTaskResult.from_action_result_dict(fields))


HAS_TYPED_WARNINGS = hasattr(task_result, 'CallbackTaskResult')
# The fields of kplay's recap, and what Ansible calls them.
COUNTERS = {'ok': 'ok', 'changed': 'changed', 'unreachable': 'dark', 'failed': 'failures', 'skipped': 'skipped', 'rescued': 'rescued', 'ignored': 'ignored'}
RUNNER_METHODS = {'ok': 'ok', 'changed': 'ok', 'skipped': 'skipped', 'unreachable': 'unreachable'}


def as_unsafe(fields):
    """A plugin that templates a result must not run what a host put in it. From 2.19 on, text is unsafe by default."""
    return fields if HAS_TYPED_WARNINGS else wrap_var(fields)


class Run:
    """Has the plugins, and the objects that they know by now."""

    def __init__(self, settings):
        display.logger = None
        screen = display.Display()
        screen.verbosity, screen.columns = settings['options']['verbosity'], settings['columns']
        context.CLIARGS = CLIArgs({'args': [], **default_options(), **settings['options']})
        loaders.init_plugin_loader(settings['collections'])
        for folder in settings['folders']:
            loaders.add_all_plugin_dirs(folder)
        AnsibleCollectionConfig.playbook_paths = settings['folders']
        reader = DataLoader()
        reader.set_vault_secrets([(label, VaultSecret(base64.b64decode(password))) for label, password in settings['secrets']])
        self.variables = LazyVariableManager(reader, lambda: InventoryManager(reader, list(settings['options']['inventory'])))
        self.objects = Playbooks(reader, self.variables, VariableManager(reader, InventoryManager(reader, parse=False)))
        self.task, self.host = self.objects.task, self.objects.host
        self.manager = TaskQueueManager(None, self.variables, reader, {})
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        self.manager.load_callbacks()
        if not settings['lines']:
            # kplay prints the run's lines itself.
            main = getattr(self.manager, '_stdout_callback', None) or self.manager._callback_plugins[0]
            main.disabled = True

    def send(self, method, *args, **named):
        self.manager.send_callback('v2_' + method, *args, **named)

    def result(self, outcome, **more):
        task, fields, status = self.task(outcome['task']), {**as_unsafe(outcome['result']), **more}, outcome['status']
        task.delegate_to, task.ignore_errors = outcome.get('delegate'), status == 'ignored'
        for name, is_so in (('failed', status in ('failed', 'ignored', 'rescued')), ('skipped', status == 'skipped'), ('unreachable', status == 'unreachable')):
            if is_so:
                fields[name] = True
        if task.action.split('.')[-1] in ('debug', 'assert') and status != 'skipped' and 'results' not in fields:
            fields['_ansible_verbose_always'] = True
        if task.action.split('.')[-1] in ('setup', 'gather_facts'):
            fields['_ansible_verbose_override'] = True
        if 'delegate' in outcome:
            fields['_ansible_delegated_vars'] = {'ansible_host': outcome['delegate']}
        if HAS_TYPED_WARNINGS:
            for text in fields.pop('warnings', []):
                display.Display().warning(text)
            fields.pop('deprecations', None)
        return raw_result(self.host(outcome['host']), task, fields, {'name': task.name, 'ignore_errors': status == 'ignored'})

    def on_run_start(self, event):
        for playbook in event['playbooks']:
            self.send('playbook_on_start', self.objects.playbook(playbook))

    def on_play_start(self, event):
        play = self.objects.start_play(event)
        # kplay has printed its own warnings about the play's files.
        printed()
        for plugin in [getattr(self.manager, '_stdout_callback', None), *self.manager._callback_plugins]:
            if hasattr(plugin, 'set_play_context'):
                plugin.set_play_context(PlayContext(play))
        self.send('playbook_on_play_start', play)

    def on_no_hosts(self, event):
        if event['why'] == 'no match':
            self.on_play_start({**event, 'hosts': []})
        self.send('playbook_on_no_hosts_' + ('matched' if event['why'] == 'no match' else 'remaining'))

    def on_task_start(self, event):
        task = self.task(event['task'])
        if event['task']['handler']:
            self.send('playbook_on_handler_task_start', task)
        else:
            self.send('playbook_on_task_start', task, is_conditional=False)

    def on_host_start(self, event):
        self.send('runner_on_start', self.host(event['host']), self.task(event['task']))

    def on_host_wait(self, event):
        if 'retriesLeft' in event:
            left = event['retriesLeft']
            self.send('runner_retry', self.result({**event, 'status': 'ok', 'result': {}}, attempts=1, retries=left + 1))

    def on_item(self, event):
        result = self.result(event['outcome'], _ansible_item_label=event['item'])
        status = RUNNER_METHODS.get(event['outcome']['status'], 'failed')
        if status == 'ok' and 'diff' in event['outcome']['result']:
            self.send('on_file_diff', result)
        self.send('runner_item_on_' + ('failed' if status == 'unreachable' else status), result)

    def on_outcome(self, event):
        outcome = event['outcome']
        result = self.result(outcome)
        self.remember(outcome)
        status = RUNNER_METHODS.get(outcome['status'], 'failed')
        if status == 'ok' and 'diff' in outcome['result']:
            self.send('on_file_diff', result)
        if status == 'failed':
            self.send('runner_on_failed', result, ignore_errors=outcome['status'] == 'ignored')
        else:
            self.send('runner_on_' + status, result)

    def remember(self, outcome):
        """For plugins that read a host's variables."""
        fields, name = as_unsafe(outcome['result']), self.task(outcome['task']).register
        facts = fields.get('ansible_facts')
        registered = {name: fields} if isinstance(name, str) else {}
        self.variables.set_nonpersistent_facts(outcome['host'], {**(facts if isinstance(facts, dict) else {}), **registered})

    def on_job(self, event):
        state = {'running': 'poll', 'ok': 'ok', 'failed': 'failed'}[event['state']]
        told = {'ansible_job_id': event['id'], 'started': 1, 'finished': int(state != 'poll')}
        self.send('runner_on_async_' + state, self.result({**event, 'status': 'ok', 'result': told}))

    def on_included(self, event):
        hosts = [self.host(name) for name in event['hosts']]
        for host in hosts:
            self.send('runner_on_start', host, self.task(event['task']))
            self.send('runner_on_ok', self.result({'task': event['task'], 'host': host.name, 'status': 'ok', 'result': {'include': event['file']}}))
        args = {'item': event['item']} if 'item' in event else {}
        included = IncludedFile(event['file'], {}, args, self.task(event['task']), is_role='includes' in event['task'])
        included._hosts = hosts
        self.send('playbook_on_include', included)

    def on_notified(self, event):
        self.send('playbook_on_notify', self.objects.handler(event['handler']), self.host(event['host']))

    def on_playbook_end(self, event):
        self.on_recap(event)

    def on_recap(self, event):
        stats = AggregateStats()
        for host, counts in event['hosts'].items():
            stats.processed[host] = 1
            for name, counter in COUNTERS.items():
                if counts[name]:
                    getattr(stats, counter)[host] = counts[name]
        stats.custom = event.get('custom', {})
        self.send('playbook_on_stats', stats)


def printed():
    sys.stdout.flush()
    sys.stderr.flush()
    texts = {}
    for name, file in PRINTED.items():
        file.seek(0)
        texts[name] = file.read().decode('utf-8', 'replace')
        file.seek(0)
        file.truncate()
    return texts


run = None
for line in EVENTS:
    event = json.loads(line)
    if run is None:
        run = Run(event)
    else:
        handle = getattr(run, 'on_' + event['type'].replace('-', '_'), None)
        if handle:
            handle(event)
    ANSWERS.write(json.dumps(printed()) + '\n')
    ANSWERS.flush()
