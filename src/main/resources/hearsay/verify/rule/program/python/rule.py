"""Loads a rule file, calls its functions and checks what they return."""
import ast
import collections
import os
import sys
import types

from .chance import Chance
from .faults import RULE, Fault, OpError, brief
from .helpers import FOLDER
from .outline import Outline, comparable
from .states import Originals, Snapshot, States, unrepeatable

FUNCTIONS = {"empty": (), "apply": ("state", "op"), "merge": ("a", "b"), "value": ("state",)}
ITEMS = ("milk", "eggs", "bread")
MAX_VALUE = 10 ** 999
REPEATED_AT_FIRST = 2000  # calls
REPEAT_INTERVAL = 16


class Op:
    """An update. It is a tuple, so that a state can hold it, but is read only by attribute."""

    def __getattr__(self, name):
        raise OpError("op.%s" % name, self)

    def __getitem__(self, key):
        raise OpError("op[%r]" % (key,), self)

    def __repr__(self):
        return "Op(%s)" % ", ".join("%s=%r" % pair for pair in zip(self._fields, self))

    count = index = property()  # hides the tuple's methods


class CounterOp(Op, collections.namedtuple("Op", "kind amount node number time")):
    pass


class CartOp(Op, collections.namedtuple("Op", "kind item node number time")):
    pass


class Rule:
    def __init__(self, file, source):
        self.source = source
        self.folder = os.path.dirname(file)
        self.running = ""  # the name of the function that is being called
        self._module = types.ModuleType("__rule__")
        self._module.__file__ = file
        self._module.__package__ = FOLDER
        self._states = States()
        self._originals = None  # replaces the states once Hearsay asks for it
        self._chance = Chance()
        self._calls = 0

    def answer(self, request):
        name = request["call"]
        if name == "merge":
            return self._result(name, (request["a"], request["b"]))
        if name == "apply":
            op = (CartOp if self._module.TYPE == "cart" else CounterOp)(**request["op"])
            return self._result(name, (request["state"],), op)
        if name == "equal":
            a, b = (self._originals or self._states).arguments((request["a"], request["b"]))
            return {"equal": Outline(a).has_own_eq and bool(comparable(a) == comparable(b))}
        if name == "handle":
            self._originals = self._originals or Originals(self._call, self._value)
            self._originals.handling = request["states"]
            return {"handles": True}
        if name == "empty":
            return self._result(name, ())
        self._states.may_outlast_trial = "asksEqual" not in request
        return self._load()

    def first_line(self):
        code = getattr(getattr(self._module, self.running, None), "__code__", None)
        return code.co_firstlineno if code and code.co_filename == RULE else 0

    def _load(self):
        module = self._module
        sys.modules[module.__name__] = module  # where dataclasses and pickle look for it
        sys.path.append(self.folder)  # last, so that it hides no standard module
        exec(compile(self.source, RULE, "exec"), vars(module))
        if getattr(module, "TYPE", None) not in ("counter", "cart"):
            raise Fault("type")
        for name, parameters in FUNCTIONS.items():
            function = getattr(module, name, None)
            if not callable(function) or not accepts(function, len(parameters)):
                self.running = name
                code = "parameters" if callable(function) else "function"
                raise Fault(code, "def %s(%s):" % (name, ", ".join(parameters)))
        return {"type": module.TYPE, **chosen_class(module)}

    def _result(self, name, numbers, op=None):
        if self._originals:
            return self._originals.result(name, numbers, op)
        self._calls += 1
        is_repeated = self._calls <= REPEATED_AT_FIRST or self._calls % REPEAT_INTERVAL == 0
        self.running = name
        snapshot = Snapshot(self._call(name, self._states.arguments(numbers), op))
        if is_repeated:
            again = Snapshot(self._call(name, self._states.arguments(numbers), op))
            if not snapshot.is_equal_to(again):
                raise unrepeatable(snapshot.copy(), again.copy())
        number = self._states.find(snapshot)
        if number is not None:
            return {"state": number}
        value = self._value(snapshot.copy())
        if is_repeated:
            again = self._value(snapshot.copy())
            if value != again:
                raise Fault("unrepeatable", brief(value), brief(again))
        self.running = name
        return self._states.add(snapshot, value)

    def _call(self, name, arguments, op):
        self.running = name
        if op:
            self._chance.start_update(op)
            arguments.append(op)
        elif name == "empty":
            self._chance.millis = 0
        else:
            self._chance.jump()
        state = getattr(self._module, name)(*arguments)
        if state is None and not self._may_return_none(name, arguments):
            raise Fault("none")
        return state

    def _may_return_none(self, name, arguments):
        """None can be the empty state. Anywhere else it means a missing return statement."""
        if name != "empty":
            return name == "merge" and any(argument is None for argument in arguments)
        return not any(
            isinstance(node, ast.FunctionDef) and node.name == name
            and not any(isinstance(part, ast.Return) for part in ast.walk(node))
            for node in ast.parse(self.source).body)

    def _value(self, state):
        self.running = "value"
        self._chance.jump()
        value = self._module.value(state)
        if value is None:
            raise Fault("none")
        return total(value) if self._module.TYPE == "counter" else items(value)


def chosen_class(module):
    """Names the class that the rule's functions belong to or use, if there is exactly one."""
    def classes(things):
        kinds = (it if isinstance(it, type) else type(it) for it in things)
        return {kind for kind in kinds if hasattr(kind, "merge") and hasattr(kind, "value")}

    def named_by(functions):
        for function in functions:
            if isinstance(function, types.MethodType):
                yield function.__self__
            elif isinstance(function, types.FunctionType):
                names = function.__qualname__.split(".")[0], *function.__code__.co_names
                yield from map(function.__globals__.get, names)
            else:
                yield function

    used = classes(named_by((module.empty,))) or classes(named_by((module.merge,)))
    if len(used) != 1:
        return {}
    chosen, = used
    parts = classes(named_by(getattr(chosen, name, None) for name in dir(chosen)))
    others = classes(vars(module).values()) - parts - set(chosen.__mro__)
    if hasattr(chosen, "apply"):
        others = {it for it in others if hasattr(it, "apply")}
    elif not others:
        return {}  # it may be only a part of the state
    return {"class": chosen.__name__, "otherClasses": sorted(it.__name__ for it in others)}


def accepts(function, count):
    if not isinstance(function, types.FunctionType):
        return True
    code = function.__code__
    required = code.co_argcount - len(function.__defaults__ or ())
    return required <= count and (count <= code.co_argcount or code.co_flags & 4)  # 4 is *args


def total(value):
    if not isinstance(value, int) or isinstance(value, bool):
        raise Fault("integer", brief(value))
    if abs(value) >= MAX_VALUE:
        raise Fault("digits")
    return int(value)


def items(value):
    if isinstance(value, (str, bytes)) or not hasattr(value, "__iter__"):
        raise Fault("collection", brief(value))
    found = set()
    for item in value:
        if item not in ITEMS:
            raise Fault("item", brief(item))
        found.add(ITEMS[ITEMS.index(item)])
    return sorted(found)
