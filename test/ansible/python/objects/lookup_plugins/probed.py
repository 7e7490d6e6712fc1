from ansible.plugins.lookup import LookupBase
from probe import record


class LookupModule(LookupBase):
    def run(self, terms, variables=None, **kwargs):
        facts = {'search': lambda: [self.get_basedir(variables), self._loader.get_basedir(), variables['ansible_search_path'][0]]}
        facts['template'] = lambda: self._templar.template('{{ hostvars.two.own }}')
        record('lookup', facts, templar=self._templar, loader=self._loader, variables=variables, hostvars=variables['hostvars'])
        return []
