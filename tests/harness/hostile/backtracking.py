"""Decide from its structure whether a regular expression can take more than linear time in `re`, or match wrongly.

A backtracking matcher follows every path through the pattern's automaton until one succeeds. Its time is linear if the
number of failing paths for one text is bounded. That holds unless a state has two cycles for the same text, or one text
leads around a cycle, on to a second cycle, and around that one (Weber and Seidl, "On the degree of ambiguity of finite
automata", 1991). A search is a match with one more cycle at the start.

The check can report a linear pattern: it treats an atomic group and a possessive group as ordinary ones.
"""

from __future__ import annotations

import re
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from itertools import product
from typing import Any, Literal, TypeVar

Mode = Literal["match", "fullmatch", "search"]
T = TypeVar("T", bound=Hashable)

# They have no type stubs.
_PARSER: Any = sys.modules["re._parser"]
_COMPILER: Any = sys.modules["re._compiler"]

_CHARACTERS = frozenset((*map(chr, range(128)), *"\x85\xa0é\u0663\u2028€"))
_EDGE = ""
"""The symbol before the start and after the end of the text."""
_ANY = _CHARACTERS | {_EDGE}
_SINGLE = ("LITERAL", "NOT_LITERAL", "ANY", "IN")
_MAX_COPIES = 8
"""Number of copies to which a counted repetition is reduced."""

Symbols = frozenset[str]
State = tuple[int, str]
"""A node, and a symbol that no assertion can distinguish from the last one read."""


@dataclass(frozen=True)
class _Edge:
    """A step between two nodes. It is possible between a symbol in `before` and a symbol in `after`.

    Attributes:
        reads: The step consumes the symbol after it.
        certain: False if the step depends on an assertion that the automaton does not evaluate.
    """

    target: int
    before: Symbols = _ANY
    after: Symbols = _ANY
    reads: bool = False
    certain: bool = True


@cache
def _symbols(operator: Any, argument: Any, flags: int) -> Symbols:
    item = _PARSER.SubPattern(_PARSER.State(), [(operator, argument)])
    return frozenset(_COMPILER.compile(item, flags).findall("".join(_CHARACTERS)))


def _always_fails(items: Any) -> bool:
    """Return True for `(?!)`, whose parsed form depends on the version of Python."""
    return len(items) == 1 and (
        items[0][0].name == "FAILURE" or (items[0][0].name == "ASSERT_NOT" and not items[0][1][1])
    )


_WORD = frozenset(re.findall(r"\w", "".join(_CHARACTERS)))


class _Automaton:
    """The nondeterministic automaton of a pattern. It is built from the end, and node 0 accepts."""

    def __init__(self, pattern: re.Pattern[str], mode: Mode) -> None:
        self.edges: list[list[_Edge]] = [[]]
        self.has_repetition = False
        self._flags = pattern.flags & ~re.VERBOSE
        end = self._node(_Edge(0, after=frozenset({_EDGE}))) if mode == "fullmatch" else 0
        self.start = self._sequence(_PARSER.parse(pattern.pattern, pattern.flags), end)
        if mode == "search":
            self.start = self._node(_Edge(self.start))
            self.edges[self.start].append(_Edge(self.start, after=_CHARACTERS, reads=True, certain=False))

    def _node(self, *edges: _Edge) -> int:
        self.edges.append(list(edges))
        return len(self.edges) - 1

    def _single(self, items: Any) -> Symbols | None:
        """Return the symbols of a subpattern that is one character class, or None."""
        if len(items) != 1 or items[0][0].name not in _SINGLE:
            return None
        operator, argument = items[0]
        return _symbols(operator, tuple(argument) if isinstance(argument, list) else argument, self._flags)

    def _sequence(self, items: Any, end: int) -> int:
        for item in reversed(items):
            end = self._item(item, end)
        return end

    def _item(self, item: Any, end: int) -> int:
        if (symbols := self._single([item])) is not None:
            return self._node(_Edge(end, after=symbols, reads=True))
        if _always_fails([item]):
            return self._node()
        match item[0].name, item[1]:
            case ("SUBPATTERN", (_, 0, 0, items)) | ("ATOMIC_GROUP", items):
                return self._sequence(items, end)
            case "BRANCH", (_, branches):
                return self._node(*(_Edge(self._sequence(each, end)) for each in branches))
            case ("MAX_REPEAT" | "MIN_REPEAT" | "POSSESSIVE_REPEAT") as name, (low, high, items):
                return self._repeat(low, high, items, end, possessive=name == "POSSESSIVE_REPEAT")
            case ("ASSERT" | "ASSERT_NOT") as name, (direction, items):
                return self._assertion(items, end, ahead=direction > 0, negated=name == "ASSERT_NOT")
            case "AT", position:
                return self._position(position.name, end)
        raise NotImplementedError(f"{item[0].name} cannot be checked; rewrite the pattern without it")

    def _repeat(self, low: int, high: int, items: Any, end: int, *, possessive: bool) -> int:
        symbols = self._single(items)
        if high == _PARSER.MAXREPEAT or (high > _MAX_COPIES and symbols is None):
            self.has_repetition = True
            start = self._node(_Edge(end, after=_ANY - symbols if possessive and symbols else _ANY))
            self.edges[start].append(_Edge(self._sequence(items, start)))
        else:
            start = end
            for _ in range(min(high - low, _MAX_COPIES)):
                start = self._node(_Edge(end), _Edge(self._sequence(items, start)))
        for _ in range(min(low, _MAX_COPIES)):
            start = self._sequence(items, start)
        return start

    def _assertion(self, items: Any, end: int, *, ahead: bool, negated: bool) -> int:
        if (symbols := self._single(items)) is not None:
            symbols = _ANY - symbols if negated else symbols
            return self._node(_Edge(end, after=symbols) if ahead else _Edge(end, before=symbols))
        # A lookahead is a path that never accepts. A lookbehind has a fixed length.
        looks = [_Edge(self._sequence(items, self._node()))] if ahead else []
        return self._node(_Edge(end, certain=False), *looks)

    def _position(self, name: str, end: int) -> int:
        edge, newline, other = frozenset({_EDGE}), frozenset("\n"), _ANY - _WORD
        edges = {
            "AT_BEGINNING_STRING": [_Edge(end, before=edge)],
            "AT_BEGINNING": [_Edge(end, before=edge | newline if self._flags & re.MULTILINE else edge)],
            "AT_END_STRING": [_Edge(end, after=edge)],
            "AT_END": [_Edge(end, after=edge), _Edge(end, after=newline, certain=False)],
            "AT_BOUNDARY": [_Edge(end, before=_WORD, after=other), _Edge(end, before=other, after=_WORD)],
        }
        return self._node(*edges[name])

    def steps(
        self, node: int, before: str, after: str, path: tuple[int, ...] = ()
    ) -> Iterator[tuple[int | None, bool]]:
        """Yield (node after reading `after`, whether the path is certain) for each path. None means accepted."""
        if node == 0:
            yield None, True
        for edge in self.edges[node] if node not in path else ():
            if before in edge.before and after in edge.after:
                ends = [(edge.target, True)] if edge.reads else self.steps(edge.target, before, after, (*path, node))
                yield from ((target, certain and edge.certain) for target, certain in ends)


def _representatives(sets: Iterable[Symbols]) -> dict[str, str]:
    """Map each symbol to one that is in the same sets."""
    distinct, first = tuple(set(sets)), dict[tuple[bool, ...], str]()
    return {each: first.setdefault(tuple(each in one for one in distinct), each) for each in sorted(_ANY)}


def _reachable(start: T, successors: Callable[[T], Iterable[T]]) -> set[T]:
    """Return all that can be reached in one step or more."""
    seen, pending = set[T](), [start]
    while pending:
        pending += (new := set(successors(pending.pop())) - seen)
        seen |= new
    return seen


class _Paths:
    """The states of an automaton, with the number of paths between them for each symbol."""

    def __init__(self, automaton: _Automaton) -> None:
        edges = [edge for each in automaton.edges for edge in each]
        last = _representatives(each.before for each in edges)
        self._symbols = set(_representatives((_CHARACTERS, *(s for e in edges for s in (e.before, e.after)))).values())
        self._moves: dict[State, dict[str, Counter[State]]] = {}
        self._certain: dict[tuple[State, str], set[State | None]] = defaultdict(set)
        pending = [(automaton.start, last[_EDGE])]
        while pending:
            if (state := pending.pop()) in self._moves:
                continue
            moves = self._moves[state] = defaultdict(Counter)
            for symbol in self._symbols:
                for node, certain in automaton.steps(*state, symbol):
                    target = None if node is None else (node, last[symbol])
                    if certain:
                        self._certain[state, symbol].add(target)
                    if target:
                        moves[symbol][target] += 1
                        pending.append(target)

    def _failing(self) -> set[State]:
        """Return the states from which the match can still fail. The matcher never backtracks past any other."""
        failing = set[State]()
        while new := {
            state
            for state in self._moves.keys() - failing
            if any(self._certain[state, symbol] <= failing for symbol in self._symbols)
        }:
            failing |= new
        return failing

    def _together(self, states: tuple[State, ...], *within: set[State]) -> Iterator[tuple[State, ...]]:
        """Yield the states that one symbol leads to from all `states`, each within its own set."""
        for symbol in self._moves[states[0]]:
            targets = (self._moves[each].get(symbol, ()) for each in states)
            yield from product(*(allowed.intersection(each) for each, allowed in zip(targets, within, strict=True)))

    def _cycles(self, states: set[State]) -> dict[State, set[State]]:
        """Return the strongly connected component of each state that is on a cycle within `states`."""
        after = {
            state: _reachable(
                state, lambda one: (t for each in self._moves[one].values() for t in states & each.keys())
            )
            for state in states
        }
        return {one: {other for other in after[one] if one in after[other]} for one in states if one in after[one]}

    def growth(self) -> str | None:
        states, failing = set(self._moves), self._cycles(self._failing())
        if any(self._has_two_cycles(*each) for each in failing.items()):
            return "exponential"
        pairs = product(self._cycles(states).items(), failing.items())
        return "quadratic or worse" if any(self._are_chained(*one, *other) for one, other in pairs) else None

    def _has_two_cycles(self, state: State, cycle: set[State]) -> bool:
        if any(moves[target] > 1 for moves in self._moves[state].values() for target in cycle & moves.keys()):
            return True

        def successors(pair: tuple[State, ...]) -> Iterator[tuple[State, ...]]:
            return self._together(pair, cycle, cycle)

        apart = (each for each in successors((state, state)) if each[0] != each[1])
        return any(one == other for each in set(apart) for one, other in _reachable(each, successors))

    def _are_chained(self, first: State, first_cycle: set[State], second: State, second_cycle: set[State]) -> bool:
        states = set(self._moves)
        start: tuple[State, ...] = (first, first, second)
        return first != second and (first, second, second) in _reachable(
            start, lambda each: self._together(each, first_cycle, states, second_cycle)
        )


@cache
def superlinear_growth(pattern: re.Pattern[str], mode: Mode) -> str | None:
    """Describe how the time can grow with the length of the text, or return None if it is linear.

    The mode `search` also covers `findall`, `finditer`, `split` and `sub`. Raises NotImplementedError for a
    backreference.
    """
    automaton = _Automaton(pattern, mode)
    return _Paths(automaton).growth() if automaton.has_repetition else None


def _items(node: Any) -> Iterator[Any]:
    """Yield the (operator, argument) pairs of a parsed pattern at any depth."""
    if isinstance(node, _PARSER.SubPattern):
        yield from node.data
    for each in node if isinstance(node, _PARSER.SubPattern | tuple | list) else ():
        yield from _items(each)


def _keeps_position(group: Any) -> bool:
    """Return True if a failed repetition of a group leaves the matcher at the start of that repetition."""
    branches = group[0][1][1] if len(group) == 1 and group[0][0].name == "BRANCH" else [group]
    return _always_fails(branches[-1]) or all(operator.name in _SINGLE for each in branches for operator, _ in each)


def possessive_group_error(pattern: re.Pattern[str]) -> str | None:
    """Return the remedy for a possessive group that a supported version of Python matches wrongly, or None.

    Before 3.11.5, the match continues wherever a repetition or assertion inside the group failed (CPython gh-106052).
    Each branch starts by resetting the position, so a last branch that fails at once restores it. Some later versions
    keep the captures of a failed branch (gh-101955). Neither affects an atomic group.
    """
    for operator, argument in _items(_PARSER.parse(pattern.pattern, pattern.flags)):
        if operator.name == "POSSESSIVE_REPEAT":
            if any(each.name == "SUBPATTERN" for each, _ in _items(argument)):
                return "move the capturing group out of the possessive group"
            if not _keeps_position(argument[2]):
                return "end the possessive group with |(?!)"
    return None
