import copy
import json

from ansible.parsing.ajson import AnsibleJSONEncoder
from ansible.plugins.action import ActionBase
from probe import record

from ansible import context


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        task, hostvars = self._task, task_vars['hostvars']
        manager = task.get_variable_manager()
        facts = {
            'keywords': lambda: [task.get_name(), task.get_path(), task.tags, task.when, task.loop, task.notify, task.get_play().name],
            'variables': lambda: [manager.get_vars(host=manager._inventory.get_host('two'))['own'], manager.extra_vars['extra']],
            'inventory': lambda: [host.name for host in manager._inventory.get_hosts('web')],
            'hostvars': lambda: [hostvars.raw_get('two')['twice'], 'nowhere' in hostvars, copy.deepcopy(task_vars)['own']],
            'json': lambda: json.loads(json.dumps(hostvars['two'], cls=AnsibleJSONEncoder))['own'],
            'options': lambda: [context.CLIARGS['check'], list(context.CLIARGS['tags'])],
        }
        connection = self._connection
        record('action', facts, task=task, role=task._role, play=task.get_play(), manager=manager, templar=self._templar, loader=self._loader)
        record('action', connection=connection, shell=connection._shell, context=self._play_context, variables=task_vars, hostvars=hostvars)
        record('action', host=hostvars['two'])
        return {}
