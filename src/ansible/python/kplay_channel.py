"""The connection to kplay: one JSON message per line."""

import json
import os

from ansible.errors import AnsibleConnectionFailure, AnsibleError


class Channel:
    """The way to kplay and back. `answer` does what kplay asks for while it looks for its own answer."""

    def __init__(self):
        self.requests = self.answers = self.answer = None

    def send(self, message):
        self.answers.write(json.dumps(message, separators=(',', ':')) + '\n')
        self.answers.flush()

    def receive(self):
        line = self.requests.readline()
        if not line:
            # kplay has ended, and nobody waits for what a plugin may still be doing.
            os._exit(0)
        return json.loads(line)

    def ask(self, question):
        """Asks kplay while a plugin runs."""
        self.send(question)
        while 'do' in (message := self.receive()):
            self.send(self.answer(message))
        if 'error' in message:
            raise (AnsibleConnectionFailure if message.get('unreachable') else AnsibleError)(message['error'])
        return message


KPLAY = Channel()
