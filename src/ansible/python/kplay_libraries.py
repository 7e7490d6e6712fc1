"""What is imported once on a host, for all modules that run there afterwards."""
import functools
import gc
import importlib.util
import itertools
import json
import os
import site
import sys

STANDARD = os.path.dirname(os.__file__) + '/'
# They start no threads when they are imported, and read no settings but these. What is not known to be like that each module imports for itself, as well as the
# code of Ansible and of collections that imports it.
SETTINGS = '/etc/ssl/openssl.cnf /etc/pki/tls/openssl.cnf /etc/ldap/ldap.conf /etc/openldap/ldap.conf ~/ldaprc ~/.ldaprc'
LIBRARIES = set(
    'boto3 botocore certifi cryptography dateutil docker hvac idna influxdb jinja2 jmespath kubernetes ldap lxml netaddr OpenSSL openstack packaging paramiko'
    ' passlib pexpect psycopg psycopg2 pycdlib pymysql pyVim pyVmomi pytz redis requests simplejson six typing_extensions urllib3 yaml'.split()
)


@functools.lru_cache(maxsize=None)
def is_known(package):
    """Whether it may be imported for all. That includes one that is not there."""
    if package in LIBRARIES:
        return True
    try:
        found = importlib.util.find_spec(package)
    except (ImportError, ValueError):
        return False
    if found is None:
        return True
    file = found.origin or ''
    return file in ('built-in', 'frozen') or file.startswith(STANDARD) and '-packages/' not in file


def changed_at(path):
    try:
        return os.stat(path).st_mtime_ns
    except OSError:
        return None


def lead_to(folder, names):
    """Makes the packages around modules look into this folder first."""
    packages = set()
    for name in names:
        package = name.rpartition('.')[0]
        while package and package not in packages:
            packages.add(package)
            package = package.rpartition('.')[0]
    for package in packages:
        # To go through all modules would copy the memory of their names in each module's process.
        if package in sys.modules:
            path = sys.modules[package].__path__
            # Where the package was found first is last: what Ansible has of it lies there.
            path[:] = [os.path.join(folder, *package.split('.')), path[-1]]


class Libraries:
    def __init__(self, kept, common):
        """`kept` has the folders of all archives, `common` is one of them."""
        self.kept = kept
        # By the names of Ansible's, the collections' and the project's files: the names of all that they may import.
        self.uses = {}
        self.prepared = set()
        # What makes virtual environments may leave out a part of `site`.
        elsewhere = getattr(site, 'getsitepackages', list)()
        # On which it depends what is imported, and when that changed: settings, the folders where Python looks, and those where it found something.
        settings = map(os.path.expanduser, SETTINGS.split())
        self.sources = {path: changed_at(path) for path in [*settings, *sys.path[1:], *elsewhere, site.getusersitepackages()]}
        # Of sys.modules, so many have been seen to.
        self.known = 0
        self.read(common)
        self.keep()

    def read(self, folder):
        with open(os.path.join(folder, 'imports.json')) as file:
            uses = json.load(file)
        self.uses.update(uses)
        return uses

    def prepare(self, folder, module):
        """Imports what a module will."""
        if folder in self.prepared:
            return
        self.prepared.add(folder)
        lead_to(folder, self.read(folder))
        # Imports the packages around it.
        importlib.util.find_spec(module)
        self.take_uses(module, set())
        self.keep()

    def take_uses(self, name, seen):
        for used in self.uses.get(name, ()):
            if used in seen or used in sys.modules:
                continue
            seen.add(used)
            if self.is_harmless(used):
                self.take(used)
            else:
                self.take_uses(used, seen)

    def take(self, name):
        package, _, last = name.rpartition('.')
        if hasattr(sys.modules.get(package), last):
            return
        try:
            importlib.import_module(name)
        except Exception:
            # It is the module's to say whether it can do without.
            pass

    def is_harmless(self, name):
        """Whether that holds for all that would be imported with it."""
        waiting, seen = [name], set()
        while waiting:
            each = waiting.pop()
            if each in seen or each in sys.modules:
                continue
            seen.add(each)
            around, _, _ = each.rpartition('.')
            waiting.append(around or each)
            package = each.partition('.')[0]
            if package in ('ansible', 'ansible_collections'):
                waiting.extend(self.uses.get(each, ()))
            elif not is_known(package):
                return False
        return True

    def keep(self):
        """Keeps the memory that is there from being written to, and so copied, in each module's process."""
        count = len(sys.modules) - self.known
        if not count:
            return
        self.known += count
        # The newest are last. To make a list of all would write to the memory of each name.
        names = reversed(sys.modules if sys.version_info >= (3, 8) else list(sys.modules))
        for name in itertools.islice(names, count):
            module = sys.modules[name]
            # Who replaces a package replaces files right in its folder, too.
            folder = os.path.dirname('.' not in name and getattr(module, '__file__', None) or self.kept)
            if folder not in self.sources and not folder.startswith(self.kept):
                self.sources[folder] = changed_at(folder)
        if hasattr(gc, 'freeze'):
            gc.freeze()

    def are_outdated(self):
        return any(changed_at(path) != known for path, known in self.sources.items())
