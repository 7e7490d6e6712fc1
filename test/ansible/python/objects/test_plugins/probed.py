from jinja2 import pass_context
from probe import record


@pass_context
def probed(context, hostvars):
    record('test', {'own': lambda: context['own']}, context=context, environment=context.environment, hostvars=hostvars)
    return True


class TestModule:
    def tests(self):
        return {'probed': probed}
