"""Evaluates Jinja expressions with the filters and tests of ansible-core.

stdin: JSON [[expression, [argument, ...]], ...]. The arguments are expressions too, and are bound to a, b, c and d.
stdout: JSON [[true, repr] | [false, error], ...].
"""

import functools
import json
import sys
import warnings
from collections.abc import Iterator

from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.utils.display import Display
from jinja2 import Undefined

from ansible.template import Templar

Display.display = lambda *args, **kwargs: None
warnings.simplefilter("ignore")
init_plugin_loader()
ENVIRONMENT = Templar(DataLoader()).environment
# Jinja cannot write a constant that folds to infinity.
ENVIRONMENT.optimized = False


@functools.cache
def compiled(expression):
    return ENVIRONMENT.from_string("{% set result = " + expression + " %}")


def evaluate(expression, variables):
    return compiled(expression).make_module(variables).result


@functools.cache
def constant(expression):
    return evaluate(expression, {})


def answer(expression, arguments):
    # Methods may change a list or a dict.
    values = [evaluate(text, {}) if text[0] in "[{" else constant(text) for text in arguments]
    try:
        result = evaluate(expression, dict(zip("abcd", values)))
        if isinstance(result, Undefined):
            return [True, "undefined"]
        if isinstance(result, str):
            return [True, repr("".join(result))]
        return [True, repr(list(result) if isinstance(result, Iterator) else result)]
    except Exception as error:  # noqa: BLE001 - any exception is an answer
        return [False, f"{type(error).__name__}: {error}"]


json.dump([answer(*case) for case in json.load(sys.stdin)], sys.stdout)
