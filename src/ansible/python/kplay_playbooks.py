"""The playbooks, plays, tasks and hosts that callback plugins get. Events have only names and locations, so Ansible loads the rest from the files.

What Ansible cannot load, such as a task with one of kplay's own modules, gets an object with default keywords.
"""

import os

from ansible.errors import AnsibleError
from ansible.inventory.host import Host
from ansible.playbook.block import Block
from ansible.playbook.handler import Handler
from ansible.playbook.play import Play
from ansible.playbook.role import Role
from ansible.playbook.role.metadata import RoleMetadata
from ansible.playbook.task import Task
from ansible.playbook.task_include import TaskInclude

from ansible import constants
from ansible.playbook import Playbook

try:
    # From 2.19 on.
    from ansible._internal._datatag._tags import Origin
except ImportError:
    Origin = None

TASK_LISTS = ('pre_tasks', 'roles', 'tasks', 'post_tasks', 'handlers')


def default_options():
    """The options of ansible-playbook from which keywords take their defaults."""
    return {'become': False, 'become_method': constants.DEFAULT_BECOME_METHOD, 'connection': constants.DEFAULT_TRANSPORT, 'force_handlers': False}


def bare_role(play, name, path):
    role = Role(play=play)
    role._role_name, role._role_path, role._metadata = name, path, RoleMetadata(owner=role)
    role._loader, role._variable_manager = play._loader, play._variable_manager
    return role


def line_of(node):
    return getattr(Origin.get_tag(node), 'line_num', None) if Origin else getattr(node, 'ansible_pos', (None, None))[1]


def mapping_at(node, line):
    """The outermost mapping of a YAML document that starts on this line."""
    if isinstance(node, dict) and line_of(node) == line:
        return node
    children = node.values() if isinstance(node, dict) else node if isinstance(node, list) else ()
    return next((found for child in children if (found := mapping_at(child, line)) is not None), None)


def tasks_in(nodes):
    for node in nodes:
        yield from tasks_in([*node.block, *node.rescue, *node.always]) if isinstance(node, Block) else [node]


class RunHost(Host):
    """Reads its variables and groups from the inventory only if a plugin uses them, because that parses the inventory again."""

    def __init__(self, name, variables):
        super().__init__(name)
        del self.vars, self.groups
        self._variables = variables

    def __getattr__(self, name):
        if name not in ('vars', 'groups'):
            raise AttributeError(name)
        known = self._variables._inventory.get_host(self.name) or Host(self.name)
        self.vars, self.groups = known.vars, known.groups
        return getattr(self, name)


class Playbooks:
    """`variables` is the manager that plugins get; `loading` is one without hosts, which is enough to load plays."""

    def __init__(self, loader, variables, loading):
        self.loader, self.variables, self.loading = loader, variables, loading
        self.play = self.bare_play()
        self._hosts, self._tasks, self._by_place = {}, {}, {}

    def playbook(self, path):
        playbook = Playbook(self.loader)
        playbook._file_name, playbook._basedir = path, os.path.dirname(os.path.abspath(path))
        return playbook

    def host(self, name):
        return self._hosts.get(name) or self._hosts.setdefault(name, RunHost(name, self.variables))

    def bare_play(self):
        play = Play()
        play._loader, play._variable_manager = self.loader, self.variables
        return play

    def start_play(self, event):
        at = event.get('at')
        if at:
            self.loader.set_basedir(os.path.dirname(at['file']))
        play = self._load(at, self._load_play) or self._load(at, self._load_play, without=TASK_LISTS) or self.bare_play()
        hosts = [play.hosts] if isinstance(play.hosts, str) else play.hosts or event['hosts']
        play.name, play.hosts, play._variable_manager = event['name'], hosts, self.variables
        handlers = [*play.compile_roles_handlers(), *play.handlers]
        self.play, self._by_place = play, {task.get_path(): task for task in reversed([*tasks_in([*play.compile(), *handlers])]) if not task.implicit}
        return play

    def task(self, info):
        return self._tasks.get(info['id']) or self._tasks.setdefault(info['id'], self._new_task(info))

    def handler(self, name):
        known = [task for task in self._by_place.values() if isinstance(task, Handler)]
        if found := next((one for one in known if name in (one.get_name(), one.name)), None):
            return found
        handler = Handler(block=Block(play=self.play))
        handler.name = name
        return handler

    def _new_task(self, info):
        place = '{file}:{line}'.format(**info['at'])
        known = self._by_place.get(place)
        task = known.copy() if known else self._unlisted_task(info)
        task.name, task._uuid, task.get_path = info['name'], f'kplay-{info["id"]:08d}', lambda: place
        task.check_mode, task._variable_manager = info.get('check', False), self.variables
        return task

    def _unlisted_task(self, info):
        """One of a dynamic include, or one that kplay adds to gather facts."""
        role = None
        if name := info.get('role'):
            role = next((one for one in self.play.get_roles() if one.get_name() == name), None)
            role = role or bare_role(self.play, name, info['at']['file'].rpartition('/tasks/')[0])
        block = Block(play=self.play, role=role)
        kind = TaskInclude if info['action'].split('.')[-1] in ('include_tasks', 'include_role') else Handler if info['handler'] else Task

        def load(data):
            return None if 'hosts' in data else kind.load(data, block=block, role=role, variable_manager=self.loading, loader=self.loader)

        task = self._load(info['at'], load)
        if task is None:
            task = kind(block=block, role=role)
            task.action, task.args, task._loader = info['action'], {}, self.loader
        task.tags = info.get('tags', [])
        return task

    def _load_play(self, data):
        return Play.load(data, variable_manager=self.loading, loader=self.loader)

    def _load(self, at, load, without=()):
        if not at or not os.path.isfile(at['file']):
            return None
        try:
            data = mapping_at(self.loader.load_from_file(at['file'], **({'trusted_as_template': True} if Origin else {})), at['line'])
            for keyword in without if data else ():
                data.pop(keyword, None)
            return data and load(data)
        except AnsibleError:
            return None
