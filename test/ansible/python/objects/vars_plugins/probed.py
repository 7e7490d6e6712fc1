from ansible.plugins.vars import BaseVarsPlugin
from probe import record


class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities, cache=True):
        for entity in entities:
            if entity.name == 'one':
                record('vars', {'groups': lambda one=entity: sorted(group.name for group in one.get_groups())}, host=entity, loader=loader)
            if entity.name == 'web':
                record('vars', {'hosts': lambda web=entity: [host.name for host in web.get_hosts()]}, group=entity)
        return {}
