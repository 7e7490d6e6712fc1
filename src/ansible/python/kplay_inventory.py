"""kplay's inventory and variables as the objects of Ansible that plugins expect."""

from ansible.inventory.data import InventoryData
from ansible.inventory.manager import InventoryManager
from ansible.utils.vars import load_extra_vars
from ansible.vars.manager import VariableManager


class SharedInventory:
    """What kplay last sent (describeInventory in src/inventory/plugin.ts). The objects are built when a plugin needs them."""

    def __init__(self):
        self.described = {'hosts': {}, 'groups': {}, 'sources': []}
        self._manager = None

    def update(self, described, extra_vars):
        self.described, self._manager = described, None
        # Where Ansible caches them.
        load_extra_vars.extra_vars = extra_vars

    def data(self):
        """A new copy, which an inventory plugin may change."""
        data = InventoryData()
        for name in self.described['groups']:
            data.add_group(name)
        for name, variables in self.described['hosts'].items():
            data.add_host(name)
            data.hosts[name].vars.update(variables)
        for name, group in self.described['groups'].items():
            for variable, value in group['vars'].items():
                data.groups[name].set_variable(variable, value)
            for child in group['children']:
                data.groups[name].add_child_group(data.groups[child])
            for host in group['hosts']:
                data.groups[name].add_host(data.hosts[host])
        data.processed_sources = list(self.described['sources'])
        return data

    def manager(self, loader):
        if self._manager is None:
            self._manager = InventoryManager(loader, sources=list(self.described['sources']), parse=False)
            self._manager._inventory = self.data()
        return self._manager


def variables_of(data):
    """By kind and name of their owner."""
    hosts = {('host', host.name): dict(host.vars) for host in data.hosts.values()}
    return hosts | {('group', group.name): group.vars | {'ansible_group_priority': group.priority} for group in data.groups.values()}


def describe(data, before):
    """The inventory for kplay, without the variables that are still those of `before`: kplay knows more about them than this side."""
    now = variables_of(data)

    def changed(*owner):
        known = before.get(owner, {'ansible_group_priority': 1})
        return {name: value for name, value in now[owner].items() if name not in known or known[name] is not value}

    groups = {
        name: {'hosts': [host.name for host in group.hosts], 'children': [child.name for child in group.child_groups], 'vars': changed('group', name)}
        for name, group in data.groups.items()
    }
    return {'hosts': {name: changed('host', name) for name in data.hosts}, 'groups': groups}


class LazyVariableManager(VariableManager):
    """Gets its inventory from a function, when that is first needed."""

    def __init__(self, loader, inventory):
        super().__init__(loader=loader)
        del self._inventory
        self._make_inventory = inventory

    def __getattr__(self, name):
        if name != '_inventory':
            raise AttributeError(name)
        self._inventory = self._make_inventory()
        return self._inventory


class TaskVariableManager(LazyVariableManager):
    """Answers with the variables of a running task. As in Ansible's workers, what a plugin sets here is lost when the task ends."""

    def __init__(self, loader, inventory, variables):
        super().__init__(loader, inventory)
        self._variables = variables

    def get_vars(self, play=None, host=None, task=None, *_args, **_options):
        if host is None:
            return self._variables.copy()
        is_own = (play or task) and host.name == self._variables['inventory_hostname']
        found = (self._variables if is_own else self._variables['hostvars'][host.name]).copy()
        for changed in (self._vars_cache, self._nonpersistent_fact_cache):
            found.update(changed.get(host.name, {}))
        return found


INVENTORY = SharedInventory()
