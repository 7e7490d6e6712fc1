"""Runs modules on a host: one interpreter for each user and environment, which imports what they need once and forks for each task.

It is `__main__.py` of the common archive, and is started with a private folder and the process of the shell that it serves, whose stdout is open as number 3.
A request comes through the pipe `in`, as JSON. The answer goes to stdout: exit status, stdout and stderr of the module, as a line of JSON. Then the pipe `out`
tells the shell that it is complete. Whoever stops reading `out` ends the module. Works with Python 3.6 and later.
"""
import abc
import atexit
import gc
import json
import os
import runpy
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import zipfile

LIBRARY, common = os.path.split(os.path.abspath(sys.argv[0]))


def unpack(archive):
    """Gives the folder of an archive's files, beside which Python keeps what it has compiled of them."""
    folder = os.path.join(LIBRARY, archive)
    if not os.path.isdir(folder):
        unfinished = tempfile.mkdtemp(prefix='unfinished-', dir=LIBRARY)
        with zipfile.ZipFile(folder + '.zip') as files:
            files.extractall(unfinished)
        try:
            os.rename(unfinished, folder)
        except OSError:
            # Another run was first.
            shutil.rmtree(unfinished)
    # What is used is kept.
    for used in (folder, folder + '.zip'):
        os.utime(used)
    return folder


sys.path[0] = unpack(common[: -len('.zip')])

from ansible.module_utils import basic
from ansible.module_utils.common import parameters
# Its path is led to the collections of each archive.
import ansible_collections
from kplay_libraries import Libraries, lead_to

LOOK_AFTER_SHELL_SECONDS = 2
SHELL_OUTPUT = 3
# What AnsibleModule knows of what Ansible adds to arguments.
SETTINGS = {'_ansible_' + name for name in parameters.PASS_VARS}
# Its three streams, and the list of them itself.
OWN_FILES = 4


def is_running(process):
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return False
    except PermissionError:
        pass
    return True


class Server:
    def __init__(self, folder, shell, source=None):
        self.folder = folder
        self.shell = shell
        # An open pipe `in` with a request.
        self.source = source
        self.libraries = Libraries(LIBRARY, sys.path[0])
        try:
            self.shell_ends = os.pidfd_open(shell)
        except (AttributeError, OSError):
            # Python before 3.9, Linux before 5.3: it is looked after now and then.
            self.shell_ends = None
        # A child's end wakes up whoever polls.
        self.woken, waker = os.pipe()
        for end in (self.woken, waker):
            os.set_blocking(end, False)
        signal.signal(signal.SIGCHLD, lambda *_: None)
        signal.set_wakeup_fd(waker)
        self.temporary = None
        # Changes when Python forgets which classes are of which kind.
        self.kinds = None

    def is_wanted(self):
        return is_running(self.shell) and os.path.exists(self.folder)

    def receive(self):
        source = self.source or os.open(self.folder + '/in', os.O_RDONLY | os.O_NONBLOCK)
        self.source = None
        try:
            poll = select.poll()
            poll.register(source, select.POLLIN)
            if self.shell_ends is not None:
                poll.register(self.shell_ends, select.POLLIN)
            text = b''
            while True:
                ready = [end for end, _ in poll.poll(LOOK_AFTER_SHELL_SECONDS * 1000)]
                if source not in ready:
                    if self.shell_ends in ready or not self.is_wanted():
                        self.forget_temporary()
                        sys.exit()
                    continue
                if not text and self.libraries.are_outdated():
                    self.begin_anew(source)
                try:
                    part = os.read(source, 1 << 16)
                except BlockingIOError:
                    continue
                if not part:
                    return text
                text += part
        finally:
            os.close(source)

    def begin_anew(self, source):
        """As the program that a module would be started with now, which reads the request. One that does not work any more is no better than this one."""
        if os.spawnv(os.P_WAIT, sys.executable, [sys.executable, sys.argv[0]]) == 0:
            self.forget_temporary()
            os.set_inheritable(source, True)
            os.execv(sys.executable, [sys.executable, *sys.argv[:3], str(source)])

    def temporary_folder(self):
        """On a disk, as Ansible's: what is moved from there keeps its flags. Mostly the next module finds it empty."""
        try:
            if self.temporary and not os.listdir(self.temporary):
                return self.temporary
            self.forget_temporary()
            self.temporary = tempfile.mkdtemp(prefix='ansible-moduletmp-', dir=LIBRARY)
        except OSError:
            self.temporary = None
        return self.temporary

    def forget_temporary(self):
        if self.temporary:
            shutil.rmtree(self.temporary, ignore_errors=True)

    def open_out(self):
        """None if nobody has come to read it."""
        for _ in range(5000):
            try:
                return os.open(self.folder + '/out', os.O_WRONLY | os.O_NONBLOCK)
            except OSError:
                time.sleep(0.001)
        return None

    def next_task(self):
        """Returns in the child that is to run it."""
        while True:
            try:
                task, settings, archive = json.loads(self.receive().decode())
            except ValueError:
                continue
            task['arguments'].update(settings)
            task['archive'] = archive
            waiting = self.open_out()
            if waiting is None:
                continue
            try:
                task['folder'] = unpack(archive)
                self.libraries.prepare(task['folder'], task['module'])
                if self.kinds != abc.get_cache_token():
                    remember_first_module()
                    self.kinds = abc.get_cache_token()
            except Exception:
                # The module's process meets it as well, and tells.
                pass
            temporary = self.temporary_folder()
            outputs = [os.pipe(), os.pipe()]
            child = os.fork()
            if child == 0:
                signal.set_wakeup_fd(-1)
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                os.setsid()
                for number, (_, write_end) in enumerate(outputs, 1):
                    os.dup2(write_end, number)
                os.closerange(3, max(waiting, self.woken, *[end for pair in outputs for end in pair]) + 2)
                return task, temporary
            for _, write_end in outputs:
                os.close(write_end)
            status, printed = self.attend(child, [read_end for read_end, _ in outputs], waiting)
            answer = json.dumps([status, *[each.decode(errors='replace') for each in printed]])
            try:
                with open(SHELL_OUTPUT, 'w', closefd=False) as output:
                    output.write(answer + '\n')
                os.write(waiting, b'\n')
            except OSError:
                # The run has ended.
                pass
            os.close(waiting)

    def attend(self, child, outputs, waiting):
        printed = {output: [] for output in outputs}
        poll = select.poll()
        poll.register(self.woken, select.POLLIN)
        # Reports an error once nobody reads any more.
        poll.register(waiting, 0)
        for output in outputs:
            os.set_blocking(output, False)
            poll.register(output, select.POLLIN)
        signals = [signal.SIGKILL, signal.SIGTERM]
        patience = None
        while True:
            for ready, _ in poll.poll(patience):
                if ready == self.woken:
                    os.read(ready, 512)
                elif ready == waiting:
                    # Only the end of the module counts any more.
                    poll = select.poll()
                    poll.register(self.woken, select.POLLIN)
                    patience = 0
                    break
                elif not self.take(ready, printed[ready]):
                    poll.unregister(ready)
            ended, status = os.waitpid(child, os.WNOHANG)
            if ended:
                break
            if patience is not None and signals:
                self.end(child, signals.pop())
                patience = 2000 if signals else None
        for output in outputs:
            # What a service that it has started holds open is not waited for.
            self.take(output, printed[output])
            os.close(output)
        code = os.WEXITSTATUS(status) if os.WIFEXITED(status) else -os.WTERMSIG(status)
        return code, [b''.join(printed[output]) for output in outputs]

    @staticmethod
    def take(output, parts):
        """Reads what is there. False at its end."""
        while True:
            try:
                part = os.read(output, 1 << 16)
            except BlockingIOError:
                return True
            if not part:
                return False
            parts.append(part)

    @staticmethod
    def end(child, how):
        try:
            os.killpg(child, how)
        except ProcessLookupError:
            os.kill(child, how)


class Popen(subprocess.Popen):
    """Starts a program without copying this process first, as Python does where nothing is to be called between. AnsibleModule has a function called in any
    case, which sets a umask if there is one."""

    def __init__(self, *args, preexec_fn=None, **kwargs):
        if getattr(preexec_fn, '__qualname__', '') == 'AnsibleModule.run_command.<locals>.preexec' and not preexec_fn.__closure__[0].cell_contents:
            preexec_fn = None
        super().__init__(*args, preexec_fn=preexec_fn, **kwargs)


def prepare_ansible():
    # The host's log would have the arguments.
    basic.AnsibleModule.log = lambda *_, **__: None
    # ansible-core 2.19 and later; earlier ones do not look at it.
    basic._ANSIBLE_PROFILE = 'legacy'
    subprocess.Popen = Popen


def remember_first_module():
    """What Python remembers of it, such as compiled expressions and kinds of classes, is there for all that follow."""
    arguments = {'name': 'first', 'state': 'present', '_ansible_tmpdir': LIBRARY}
    basic._ANSIBLE_ARGS = json.dumps({'ANSIBLE_MODULE_ARGS': arguments}).encode()
    options = {'name': {'type': 'str', 'required': True}, 'state': {'choices': ['present']}, 'secret': {'no_log': True}}
    try:
        basic.AnsibleModule(options).exit_json(changed=False, value=[{'text': '', 'number': 1.0, 'count': 1}])
    except (Exception, SystemExit):
        # Where that goes wrong, it does in each module, which tells.
        pass
    sys.stdout.flush()


def run(task, temporary):
    arguments = {name: value for name, value in task['arguments'].items() if not name.startswith('_ansible_') or name in SETTINGS}
    if temporary:
        arguments['_ansible_tmpdir'] = temporary
    basic._ANSIBLE_ARGS = json.dumps({'ANSIBLE_MODULE_ARGS': arguments}).encode()
    folder = task.get('folder') or unpack(task['archive'])
    lead_to(folder, [task['module']])
    sys.argv = [task['module']]
    given = {'_module_fqn': task['module'], '_modlib_path': folder}
    runpy.run_module(task['module'], init_globals=given, run_name='__main__', alter_sys=True)


def run_and_end(task, temporary):
    """Ends the process as Python does, but frees no memory: that of the server would be copied first, which takes longer than most modules."""
    status = 0
    try:
        run(task, temporary)
    except SystemExit as end:
        status = end.code
        if not isinstance(status, int):
            if status is not None:
                print(status, file=sys.stderr)
            status = int(status is not None)
    except BaseException:
        sys.excepthook(*sys.exc_info())
        status = 1
    threading._shutdown()
    atexit._run_exitfuncs()
    # Files that nobody closed are written.
    if len(os.listdir('/proc/self/fd')) > OWN_FILES:
        gc.collect()
    for stream in (sys.stdout, sys.stderr):
        stream.flush()
    os._exit(status & 255)


def main():
    if not sys.argv[1:]:
        # Somebody wants to know whether all this can be imported.
        return
    folder, shell, *source = sys.argv[1:]
    if not source:
        become_server(folder)
    prepare_ansible()
    # Whatever is imported stays.
    gc.disable()
    task = Server(folder, int(shell), *map(int, source)).next_task()
    # Most modules end before there is much to free.
    gc.set_threshold(50000)
    gc.enable()
    run_and_end(*task)


def become_server(folder):
    for name in ('in', 'out'):
        os.mkfifo(os.path.join(folder, name), 0o600)
    server = os.fork()
    if server:
        with open(os.path.join(folder, 'pid'), 'w') as file:
            file.write('%d\n' % server)
        # Ready: the shell may send.
        os._exit(0)
    os.setsid()
    nothing = os.open(os.devnull, os.O_RDWR)
    for number in range(3):
        os.dup2(nothing, number)


main()
