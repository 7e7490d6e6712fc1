"""Values in the messages between kplay and this side. Those of types that JSON has not are lists that begin with their type's name."""

import base64
import copy
import datetime
from collections import deque
from collections.abc import ItemsView, Iterator, Mapping, MappingView, Set, ValuesView

import yaml
from ansible import template
from ansible.utils.unsafe_proxy import wrap_var
from ansible.vars.hostvars import HostVars, HostVarsVars
from jinja2.runtime import StrictUndefined, Undefined
from kplay_channel import KPLAY

try:
    from ansible.utils.native_jinja import NativeJinjaText
except ImportError:
    NativeJinjaText = ()
# From 2.19 on text is a template only if it says so; before, unless it says not.
trust_as_template = getattr(template, 'trust_as_template', None)

SAFE = 2**53


class Held(dict):
    """A mapping whose items are asked for when they are first needed; what a plugin changes in it is its own."""

    def __init__(self, handle, tainted):
        super().__init__()
        self._handle, self._tainted, self._removed, self._known = handle, tainted, set(), None

    def __missing__(self, key):
        told = {} if key in self._removed else KPLAY.ask({'ask': self._handle, 'key': pack(key)})
        if 'value' not in told:
            raise KeyError(key)
        value = unpack(told['value'], told['tainted'])
        dict.__setitem__(self, key, value)
        return value

    def __contains__(self, key):
        return dict.__contains__(self, key) or key in self._names()

    def _names(self):
        if self._known is None:
            self._known = unpack(KPLAY.ask({'ask': self._handle})['value'], False)
        return dict.fromkeys([*(key for key in self._known if key not in self._removed), *dict.keys(self)])

    def get(self, key, default=None):
        try:
            return self[key]
        except KeyError:
            return default

    def __iter__(self):
        return iter(self._names())

    def __len__(self):
        return len(self._names())

    def __bool__(self):
        return len(self) > 0

    def __eq__(self, other):
        return dict(self.items()) == other

    def __ne__(self, other):
        return not self == other

    def __repr__(self):
        return repr(dict(self.items()))

    def __reversed__(self):
        return reversed(self._names())

    def __reduce__(self):
        return dict, (list(self.items()),)

    def keys(self):
        return self._names().keys()

    def values(self):
        return ValuesView(self)

    def items(self):
        return ItemsView(self)

    def copy(self):
        other = type(self)(self._handle, self._tainted)
        other._removed, other._known = set(self._removed), self._known
        dict.update(other, dict.items(self))
        return other

    __copy__ = copy

    def __deepcopy__(self, memo):
        other = self.copy()
        dict.update(other, copy.deepcopy(dict(dict.items(self)), memo))
        return other

    def __or__(self, other):
        both = self.copy()
        both.update(other)
        return both

    def __ror__(self, other):
        both = self.copy()
        both.update({key: value for key, value in other.items() if key not in self})
        return both

    def clear(self):
        self._removed.update(self)
        dict.clear(self)

    def popitem(self):
        if not self:
            raise KeyError('popitem(): dictionary is empty')
        key = next(reversed(self))
        return key, self.pop(key)

    def plain(self):
        """A dict in which what was not asked for yet is a template that asks."""
        own = dict(dict.items(self))
        return {name: own[name] if name in own else trust_as_template('{{ _of_kplay[%r] }}' % name) for name in self} | {'_of_kplay': self}

    def __delitem__(self, key):
        self[key]
        dict.__delitem__(self, key)
        self._removed.add(key)

    def pop(self, key, *default):
        if default and key not in self:
            return default[0]
        value = self[key]
        del self[key]
        return value

    def setdefault(self, key, default=None):
        if key not in self:
            self[key] = default
        return self[key]


class HeldVariables(Held):
    """The variables of a task or a host."""


class HeldHosts(Held):
    """`hostvars`: it also has hosts that it does not name, such as localhost where no inventory does."""

    def __missing__(self, key):
        try:
            return super().__missing__(key)
        except KeyError:
            if trust_as_template:
                raise
            return template.AnsibleUndefined(name=f"hostvars['{key}']")

    def __contains__(self, key):
        return isinstance(self.get(key), Mapping)

    def __deepcopy__(self, memo):
        return self

    def raw_get(self, host_name):
        answer = KPLAY.ask({'ask': self._handle, 'key': pack(host_name), 'raw': True})
        return unpack(answer['value'], answer['tainted']) if answer else self[host_name]

    # As in Ansible's workers, no other task sees what these set.
    def set_host_variable(self, host, varname, value):
        self[str(host)][varname] = value

    def set_nonpersistent_facts(self, host, facts):
        self[str(host)].update(facts)

    set_host_facts = set_nonpersistent_facts

    def set_inventory(self, inventory):
        self._inventory = inventory

    def set_variable_manager(self, variable_manager):
        self._variable_manager, variable_manager._hostvars = variable_manager, self


def held(handle, tainted, is_hostvars=False):
    mapping = (HeldHosts if is_hostvars else HeldVariables)(handle, tainted)
    # Python's JSON encoder writes {} for a dict with nothing stored in it, whatever its methods return.
    mapping.get('localhost' if is_hostvars else 'inventory_hostname')
    return mapping


class Decrypted(str):
    """The text of an encrypted value, for plugins that redact those."""

    @property
    def data(self):
        return str(self)


def decrypted(parts, _):
    plain, ciphertext = parts
    if trust_as_template:
        return VaultedValue(ciphertext=ciphertext).tag(plain)
    return wrap_var(plain) if has_template(plain) else Decrypted(plain)


if trust_as_template:
    # From 2.19 on a template's variables must be in a dict, and in none of another class.
    from ansible._internal._datatag._tags import VaultedValue
    from ansible._internal._templating import _jinja_bits

    layers_of = _jinja_bits._flatten_and_lazify_vars
    _jinja_bits._flatten_and_lazify_vars = lambda variables: layers_of(variables.plain() if isinstance(variables, Held) else variables)
else:
    from ansible.parsing.yaml.objects import AnsibleVaultEncryptedUnicode

    AnsibleVaultEncryptedUnicode.register(Decrypted)
    HostVars.register(HeldHosts)
    # Ansible searches every dict that a template reads for unsafe text, which would evaluate all variables of all hosts. Its own hostvars is no dict.
    has_unsafe = template.AnsibleContext._is_unsafe
    template.AnsibleContext._is_unsafe = lambda context, value: not isinstance(value, HeldHosts) and has_unsafe(context, value)
    HostVarsVars.register(HeldVariables)
    yaml.representer.SafeRepresenter.add_multi_representer(Decrypted, lambda dumper, value: dumper.represent_str(str(value)))
    yaml.representer.SafeRepresenter.add_multi_representer(Held, lambda dumper, value: dumper.represent_dict(dict(value.items())))


def pack(value):
    """A value as JSON. What JSON has not, and every container, is a list that begins with the name of its type."""
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, str):
        if isinstance(value, NativeJinjaText):
            return ['verbatim', str(value)]
        return ['unsafe', str(value)] if is_unsafe(value) else value
    if isinstance(value, int):
        return int(value) if -SAFE < value < SAFE else ['int', str(int(value))]
    if isinstance(value, float):
        return ['float', repr(float(value))]
    if isinstance(value, (bytes, bytearray)):
        return ['bytes', base64.b64encode(value).decode()]
    if isinstance(value, Undefined):
        return ['undefined', value._undefined_message]
    if isinstance(value, Mapping):
        return ['dict', *(pack(part) for pair in value.items() for part in pair)]
    if isinstance(value, Set) and not isinstance(value, MappingView):
        return ['set', *map(pack, value)]
    if isinstance(value, datetime.datetime):
        offset = value.utcoffset()
        seconds = value.replace(tzinfo=datetime.timezone.utc, microsecond=0).timestamp()
        return ['datetime', seconds, None if offset is None else offset.total_seconds() / 60, value.microsecond]
    if isinstance(value, datetime.date):
        return ['date', value.isoformat()]
    if isinstance(value, tuple):
        return ['tuple', *map(pack, value)]
    if isinstance(value, (list, range, deque, Iterator, MappingView)):
        return ['list', *map(pack, value)]
    return str(value)


def is_unsafe(value):
    if trust_as_template:
        return has_template(value) and not template.is_trusted_as_template(value)
    return getattr(value, '__UNSAFE__', False)


def has_template(value):
    return '{{' in value or '{%' in value or '{#' in value


def unpack(value, tainted):
    """The value of such JSON. Text in which a host had a part is never a template."""
    if isinstance(value, str):
        return text(value, tainted)
    if not isinstance(value, list):
        return value
    kind, *parts = value
    return KINDS[kind](parts, tainted)


def text(value, tainted):
    if not has_template(value):
        return value
    if trust_as_template:
        return value if tainted else trust_as_template(value)
    return wrap_var(value) if tainted else value


def unpack_all(parts, tainted):
    return [unpack(part, tainted) for part in parts]


def unpack_dict(parts, tainted):
    found = unpack_all(parts, tainted)
    return dict(zip(found[::2], found[1::2]))


KINDS = {
    'list': unpack_all,
    'tuple': lambda parts, tainted: tuple(unpack_all(parts, tainted)),
    'set': lambda parts, tainted: set(unpack_all(parts, tainted)),
    'dict': unpack_dict,
    'int': lambda parts, _: int(parts[0]),
    'float': lambda parts, _: float(parts[0]),
    'bytes': lambda parts, _: base64.b64decode(parts[0]),
    'undefined': lambda parts, _: (StrictUndefined if trust_as_template else template.AnsibleUndefined)(hint=parts[0]),
    'unsafe': lambda parts, _: text(parts[0], True),
    'datetime': lambda parts, _: datetime.datetime.fromtimestamp(parts[0], datetime.timezone.utc).replace(
        microsecond=parts[2], tzinfo=None if parts[1] is None else datetime.timezone(datetime.timedelta(minutes=parts[1]))),
    'date': lambda parts, _: datetime.date.fromisoformat(parts[0]),
    'held': lambda parts, tainted: held(parts[0], tainted, parts[1] == 'HostVars'),
    'vault': decrypted,
}
