"""Keeps the states that a rule has returned. Hearsay sees only their numbers."""
import collections
import copy
import functools
import pickle

from .faults import Fault, describe, text_of
from .outline import Outline, comparable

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


def position(states, state):
    try:
        return states.index(state)
    except (ValueError, AttributeError, RecursionError):  # an __eq__ may expect its own class
        return None


class States:
    def __init__(self):
        self._copiers = []  # by number
        self._by_exact = {}
        self._by_content = {}  # and by value: the number of the first equal state
        self._by_value = collections.defaultdict(lambda: ([], []))  # for a hand-written __eq__
        self._is_eq_lenient = False
        self.may_outlast_trial = True

    def copy(self, number):
        return self._copiers[int(number)]()

    def are_equal(self, one, other):
        state = self.copy(one)
        return Outline(state).has_own_eq and bool(comparable(state) == comparable(self.copy(other)))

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
        if first == number:
            return {"state": number, "value": value, "text": text}
        return {"state": number, "value": value, "equals": first}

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
