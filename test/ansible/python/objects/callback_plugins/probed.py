from ansible.plugins.callback import CallbackBase
from probe import record


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_NAME = 'probed'

    def v2_playbook_on_start(self, playbook):
        record('callback', playbook=playbook)

    def v2_playbook_on_play_start(self, play):
        self.play = play
        facts = {'plays': lambda: [play.name, play.hosts, play.vars, len(play.get_tasks()), [role.get_name() for role in play.get_roles()]]}
        record('callback', facts, play=play, manager=play.get_variable_manager())

    def v2_playbook_on_task_start(self, task, is_conditional):
        facts = {task.get_name(): lambda: [task.action, task.args, task.when, task.loop, sorted(task.tags), task.get_path(), task.register]}
        record('callback', facts, **({'task': task, 'role': task._role} if task.action == 'probed' else {}))

    def v2_runner_on_ok(self, result):
        if result._task.action == 'probed':
            variables = self.play.get_variable_manager().get_vars(play=self.play, host=result._host, task=result._task)
            facts = {'variables': lambda: [variables['own'], variables['of_play'], variables['extra'], result._host.vars['own']]}
            record('callback', facts, result=result, host=result._host)

    def v2_playbook_on_include(self, included_file):
        record('callback', included=included_file)

    def v2_playbook_on_notify(self, handler, host):
        record('callback', handler=handler)

    def v2_playbook_on_stats(self, stats):
        record('callback', stats=stats)
