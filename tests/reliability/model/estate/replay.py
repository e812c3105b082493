"""Sequences of steps as text, which a failed test prints in its shortest form and a command repeats."""

from __future__ import annotations

import argparse
import ast
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from tests.harness.fakes.clock import virtual_time


@dataclass(frozen=True, slots=True)
class Step:
    """A call of a method with keyword arguments, all of which are literals."""

    method: str
    arguments: Mapping[str, Any]

    def __call__(self, subject: object) -> None:
        getattr(subject, self.method)(**self.arguments)

    def __repr__(self) -> str:
        return f"{self.method}({', '.join(f'{name}={value!r}' for name, value in self.arguments.items())})"


Play = Callable[[Sequence[Step]], object]
"""Runs steps from the beginning, and raises AssertionError for a violation."""


def parse(text: str) -> list[Step]:
    """Return the steps in a text such as `begin(topic='users'); remove(files=[])`."""
    calls = (each for each in ast.walk(ast.parse(text)) if isinstance(each, ast.Call))
    return [
        Step(ast.unparse(call.func), {str(each.arg): ast.literal_eval(each.value) for each in call.keywords})
        for call in calls
    ]


def shrink(play: Play, steps: Sequence[Step], simplest: Mapping[str, Any]) -> tuple[Sequence[Step], str | None]:
    """Return the shortest steps that were found to cause the same kind of violation, and its message.

    The first step always stays, but its lists get shorter. The message is None if the given steps cause no violation.

    Args:
        simplest: The simplest value of some arguments, by name.
    """
    message = _violation(play, steps)
    while message is not None:
        outcomes = ((each, _violation(play, each)) for each in _simplifications(steps, simplest))
        simpler = next((each for each in outcomes if each[1] and _kind(each[1]) == _kind(message)), None)
        if simpler is None:
            break
        steps, message = simpler
    return steps, message


def report(message: str, steps: Iterable[Step], module: str) -> str:
    """Return the text of a failure: the violation, the steps, and the command of `module` that repeats them."""
    lines = [repr(each) for each in steps]
    text = "; ".join(lines).replace('"', '\\"')
    return "\n".join((message, "", *lines, "", f'.venv/bin/python -m {module} "{text}"'))


def run_command(play: Play) -> None:
    """Play the steps on the command line."""
    parser = argparse.ArgumentParser(description="Repeat the steps that a failed test has printed.")
    parser.add_argument("steps", type=parse, help="calls that are separated by semicolons")
    with virtual_time():
        play(parser.parse_args().steps)


def _violation(play: Play, steps: Sequence[Step]) -> str | None:
    try:
        play(steps)
    except AssertionError as error:
        return str(error).partition("\n")[0]
    return None


def _kind(message: str) -> list[str]:
    """Return the first words of a message that are not names."""
    return [each for each in message.split() if each.isalpha() and each.islower()][:4]


def _simplifications(steps: Sequence[Step], simplest: Mapping[str, Any]) -> Iterator[list[Step]]:
    for index in reversed(range(1, len(steps))):
        yield [*steps[:index], *steps[index + 1 :]]
    for index, step in enumerate(steps):
        for name, value in step.arguments.items():
            if index == 0 and isinstance(value, list):
                values = [[*value[:each], *value[each + 1 :]] for each in range(len(value))]
            else:
                values = [simplest.get(name, value)]
            for simpler in (each for each in values if each != value):
                yield [*steps[:index], Step(step.method, {**step.arguments, name: simpler}), *steps[index + 1 :]]
