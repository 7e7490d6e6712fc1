"""Routes the work of a connection plugin through kplay's own connection to the host."""

import base64
import os
from types import MethodType

from ansible.errors import AnsibleFileNotFound
from ansible.module_utils.common.text.converters import to_text
from kplay_channel import KPLAY


def wire(connection):
    """Puts kplay's own connection in the place of what leads to the host; its options stay those that Ansible would use."""
    for name, method in vars(Wired).items():
        if callable(method):
            setattr(connection, name, MethodType(method, connection))
    connection.is_wired = connection._connected = True
    if connection.become:
        # kplay becomes that user.
        connection.become.build_become_command = lambda command, shell: command


class Wired:
    """Methods of a connection that ask kplay."""

    def _connect(self):
        self._connected = True
        return self

    def exec_command(self, cmd, in_data=None, sudoable=True):
        question = {'run': to_text(cmd), 'become': bool(sudoable and self.become), 'folder': to_text(cwd) if (cwd := getattr(self, 'cwd', None)) else None}
        if in_data:
            question['input'] = base64.b64encode(in_data if isinstance(in_data, bytes) else in_data.encode()).decode()
        told = KPLAY.ask(question)
        return told['rc'], base64.b64decode(told['stdout']), base64.b64decode(told['stderr'])

    def put_file(self, in_path, out_path):
        if not os.path.exists(in_path):
            raise AnsibleFileNotFound(f'file or module does not exist: {to_text(in_path)}')
        KPLAY.ask({'put': os.path.abspath(to_text(in_path)), 'to': to_text(out_path)})

    def fetch_file(self, in_path, out_path):
        KPLAY.ask({'fetch': to_text(in_path), 'to': os.path.abspath(to_text(out_path))})

    def reset(self):
        KPLAY.ask({'reset': True})

    def close(self):
        self._connected = False
