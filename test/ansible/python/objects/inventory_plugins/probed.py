from ansible.plugins.inventory import BaseInventoryPlugin
from probe import record


class InventoryModule(BaseInventoryPlugin):
    NAME = 'probed'

    def parse(self, inventory, loader, path, cache=True):
        super().parse(inventory, loader, path)
        facts = {'earlier': lambda: [inventory.hosts['two'].vars['own'], inventory.processed_sources, self._vars['extra']]}
        record('inventory', facts, inventory=inventory, loader=loader, templar=self.templar)
        inventory.add_host('two', inventory.add_group('late'))
        inventory.set_variable('two', 'own', 'changed')
