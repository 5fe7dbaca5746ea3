"""Keeps the states that a rule has returned. Hearsay sees only their numbers."""
import collections
import copy
import functools
import pickle
import sys

from .faults import Fault, describe, text_of
from .outline import Outline, comparable, members

MAX_TEXT = 32768
OWN_EQ_TRIAL = 2000  # states


class Snapshot:
    """A state as it was when a function returned it. Each copy is like one from deepcopy."""

    def __init__(self, state):
        try:
            self.outline = Outline(state)
            self.copy = copier(state, self.outline.markers)
        except (TypeError, RecursionError, copy.Error) as error:
            raise Fault("copy", describe(error))
        if len(self.outline.content) > 8 * MAX_TEXT:
            raise Fault("large")

    def is_equal_to(self, other):
        if self.outline.content == other.outline.content:
            return True
        return self.outline.has_own_eq and comparable(self.copy()) == comparable(other.copy())


def copier(state, markers):
    """Pickle makes the same copy much faster, but refuses a lambda or a local class."""
    if not markers:
        try:
            return functools.partial(pickle.loads, pickle.dumps(state, pickle.HIGHEST_PROTOCOL))
        except (pickle.PicklingError, AttributeError, TypeError):
            pass
    uncopied = {id(marker): marker for marker in markers}
    kept = copy.deepcopy(state, dict(uncopied))
    return lambda: copy.deepcopy(kept, dict(uncopied))


def unrepeatable(first, second):
    """The contents show what the printed forms may leave out."""
    texts = text_of(first), Outline(first).content, Outline(second).content, text_of(second)
    return Fault("unrepeatable", *(text[:MAX_TEXT] for text in texts))


def position(states, state):
    try:
        return states.index(state)
    except (ValueError, AttributeError, RecursionError):  # an __eq__ may expect its own class
        return None


def result(number, value, text, first):
    reply = {"state": number, "value": value, "text": text}
    if first != number:
        reply["equals"] = first
    return reply


class States:
    """Hands out copies, and keeps only one of the states that are spelt exactly alike."""

    def __init__(self):
        self._copiers = []  # by number
        self._by_exact = {}
        self._by_content = {}  # and by value: the number of the first equal state
        self._by_value = collections.defaultdict(lambda: ([], []))  # for a hand-written __eq__
        self._is_eq_lenient = False
        self.may_outlast_trial = True

    def arguments(self, numbers):
        return [self._copiers[int(number)]() for number in numbers]

    def find(self, snapshot):
        return self._by_exact.get(snapshot.outline.exact)

    def add(self, snapshot, value):
        """Returns the reply for a new state."""
        number = str(len(self._copiers))
        text = text_of(snapshot.copy())
        if len(text) > MAX_TEXT:
            raise Fault("large")
        key = snapshot.outline.content, str(value)
        first = self._by_content.get(key) or self._first_by_own_eq(snapshot, value, number)
        self._copiers.append(snapshot.copy)
        self._by_exact[snapshot.outline.exact] = number
        self._by_content[key] = first
        return result(number, value, text, first)

    def _first_by_own_eq(self, snapshot, value, number):
        """Asks a hand-written __eq__ about every state with the same value. That is slow, so it
        ends after a trial if the method has always agreed with the attributes, or if Hearsay will
        ask about the pairs that matter."""
        is_worth_asking = int(number) <= OWN_EQ_TRIAL or (
            self._is_eq_lenient and self.may_outlast_trial)
        if not (snapshot.outline.has_own_eq and is_worth_asking):
            return number
        states, numbers = self._by_value[str(value)]
        state = comparable(snapshot.copy())
        index = position(states, state)
        if index is not None:
            self._is_eq_lenient = True
            return numbers[index]
        states.append(state)
        numbers.append(number)
        return number


class Originals:
    """Hands out the rule's own objects, and takes no two states for one. A state that is needed
    again is rebuilt by repeating the calls that made it, which is too slow for long stories."""

    def __init__(self, call, value):
        self._call, self._value = call, value
        self._origins = []  # by number: the call, and a snapshot of its result
        self._unused = {}
        self._by_content = {}
        self._notes = {}
        self.handling = "originals"  # see Handling.java

    def result(self, name, numbers, op):
        """Makes a call and returns the reply."""
        self._notes = {}
        state = self._repeat(name, self.arguments(numbers), op)
        snapshot = Snapshot(state)
        if not numbers:
            again = self._repeat(name, [], op)
            if Outline(again).exact != snapshot.outline.exact:
                raise unrepeatable(state, again)
        number, text = str(len(self._origins)), text_of(state)
        self._origins.append(((name, numbers, op), snapshot))
        first = {}
        for member, content, is_hashed in members(state):
            if is_hashed and first.setdefault(content, member) is not member:
                self._notes["twins"] = type(member).__name__
        value = self._value(state)
        if Outline(state).exact == snapshot.outline.exact:
            self._unused[number] = state
        equal = self._by_content.setdefault((snapshot.outline.content, str(value)), number)
        content = snapshot.outline.content[:MAX_TEXT]
        return {**result(number, value, text, equal), "content": content, **self._notes}

    def arguments(self, numbers):
        """A copy stands in if the calls give another result when they are repeated, as they do
        once they have changed a constant that empty returns."""
        states = [self._take(number) for number in numbers]
        snapshots = [self._origins[int(number)][1] for number in numbers]
        return [state if Outline(state).content == snapshot.outline.content else snapshot.copy()
                for state, snapshot in zip(states, snapshots)]

    def _take(self, number):
        if number in self._unused:
            return self._unused.pop(number)
        name, numbers, op = self._origins[int(number)][0]
        return self._repeat(name, list(map(self._take, numbers)), op)

    def _repeat(self, name, states, op):
        if name == "merge" and self.handling != "originals":
            states = [states[0], self._with_twins_of(*states)]
        if op and self.handling == "interned":
            op = type(op)(*(sys.intern(part) if isinstance(part, str) else part for part in op))
        return self._call(name, states, op)

    def _with_twins_of(self, own, other):
        """Returns the other state, with the objects of the own one in place of their twins."""
        by_content = {content: member for member, content, _ in reversed(members(own))}
        twins = {id(member): by_content[content] for member, content, _ in members(other)
                 if by_content.get(content, member) is not member}
        if not twins:
            return other
        self._notes["shared"] = type(next(iter(twins.values()))).__name__
        return copy.deepcopy(other, {**{id(it): it for it in Outline(other).markers}, **twins})
