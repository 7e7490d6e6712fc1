from jinja2 import pass_context
from probe import record


@pass_context
def probed(context, hostvars):
    record('filter', {'own': lambda: context['own']}, context=context, environment=context.environment, hostvars=hostvars)
    return True


class FilterModule:
    def filters(self):
        return {'probed': probed}
