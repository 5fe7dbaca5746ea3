"""Runs a rule file for Hearsay, on Python 3.8 or newer. See docs/rule-protocol.md.

Before the protocol starts, the runner prints "ready" and reads one line with the rule's source.
A state is kept as a pickle, so each call gets a fresh copy, and Hearsay sees only its number.
Only pickles made here are ever loaded.
"""
import ast
import collections
import faulthandler
import functools
import gc
import io
import itertools
import json
import os
import pickle
import re
import signal
import sys
import threading
import time
import traceback
import types
from numbers import Number

RULE = "<rule>"  # the file name of the rule's code in tracebacks
FUNCTIONS = {"empty": (), "apply": ("state", "op"), "merge": ("a", "b"), "value": ("state",)}
ITEMS = ("milk", "eggs", "bread")
MAX_TEXT = 32768
MAX_VALUE = 10 ** 999
MAX_MEMORY = 1 << 30
REPEATED_AT_FIRST = 2000  # after this many calls, only some merges and values are repeated
REPEAT_INTERVAL = 16
TICK = 0.1  # seconds
WAIT_FACTOR = 5  # a call may wait this many times as long as it may compute

exit_now, sleep = os._exit, time.sleep
rule = types.ModuleType("rule")
running = None  # a new list for each request, holding the name of the function being called
calls = 0
has_alarm = False
clock_shift = 0


class Fault(BaseException):
    """A kind of error that Hearsay has a message for, and the arguments of that message."""


# Copying

shared = []  # the functions and classes that states refer to
shared_numbers = {}


def shared_object(number):
    return shared[number]


class Pickler(pickle.Pickler):
    def reducer_override(self, thing):
        """Pickles functions and classes by number, because a lambda has no name to look up."""
        if isinstance(thing, type):
            key = thing
        elif isinstance(thing, types.FunctionType) and thing is not shared_object:
            key = thing.__code__, repr((thing.__defaults__, cell_contents(thing)))
        else:
            return NotImplemented
        if key not in shared_numbers:
            shared_numbers[key] = len(shared)
            shared.append(thing)
            if thing.__module__ == rule.__name__ and thing.__repr__ is object.__repr__:
                thing.__repr__ = attributes_text
        return shared_object, (shared_numbers[key],)


def cell_contents(function):
    return [cell.cell_contents for cell in function.__closure__ or ()]


def attributes_text(thing):
    names = getattr(thing, "__dict__", None) or getattr(thing, "__slots__", ())
    fields = ", ".join("%s=%r" % (name, getattr(thing, name, None)) for name in names)
    return "%s(%s)" % (type(thing).__name__, fields)


output = io.BytesIO()
pickler = Pickler(output, 4)
pickler.fast = True  # the bytes must not depend on which parts are the same object


def dump(state):
    output.seek(0)
    output.truncate()
    try:
        pickler.dump(state)
    except (TypeError, ValueError, RecursionError, pickle.PicklingError) as error:
        raise Fault("copy", re.sub("fast mode: | including object type .*", "", describe(error)))
    return output.getvalue()


load = pickle.loads


# Comparing

MAPPINGS = {kind.__eq__ for kind in (
    dict, collections.Counter, collections.OrderedDict, collections.UserDict)}
SEQUENCES = {kind.__eq__ for kind in (list, tuple, collections.deque, collections.UserList)}
SETS = {set.__eq__, frozenset.__eq__}


def fingerprint(state, layout):
    """Returns something hashable that is the same for equal states.

    Appends to layout what equal states can differ in: types and the order of keys.
    """
    layout.append(type(state))
    equality = type(state).__eq__
    if equality in SETS:
        return frozenset(state)
    if equality in MAPPINGS:
        layout.append(tuple(state))
        parts = [(key, fingerprint(part, layout)) for key, part in state.items()]
        return frozenset([pair for pair in parts if pair[1]])  # a Counter ignores zeros
    if equality in SEQUENCES:
        return tuple([fingerprint(part, layout) for part in state])
    if isinstance(state, (str, int, Number)):
        return state
    if hasattr(state, "__dataclass_fields__") and is_generated(equality):
        fields = state.__dataclass_fields__.values()
        parts = [(f.compare, fingerprint(getattr(state, f.name, None), layout)) for f in fields]
        return tuple([part for is_compared, part in parts if is_compared])
    layout.append(dump(state))
    return None


def is_generated(function):
    return getattr(getattr(function, "__code__", None), "co_filename", "") == "<string>"


def inequality(state):
    """Returns the fault of a state that differs from its copy, naming the smallest such part."""
    parts = []

    class Collector(Pickler):
        def persistent_id(self, part):
            parts.append(part)

    Collector(io.BytesIO(), 4).dump(state)
    unequal = [part for part in parts if not load(dump(part)) == load(dump(part))] or [state]
    part = min(unequal, key=lambda part: len(dump(part)))
    return Fault("nan") if isinstance(part, float) else Fault("equality", type(part).__name__)


# Calling the rule

class Op:
    """An update. It is a tuple, so that a state can hold it, but is read only by attribute."""

    def __getattr__(self, name):
        raise OpError("op.%s" % name, self)

    def __getitem__(self, key):
        raise OpError("op[%r]" % (key,), self)

    def __repr__(self):
        return "Op(%s)" % ", ".join("%s=%r" % pair for pair in zip(self._fields, self))

    count = index = property()  # hides the tuple's methods


class OpError(AttributeError):
    def __init__(self, wrong, op):
        super().__init__(wrong, ", ".join("op." + name for name in op._fields))


class CounterOp(Op, collections.namedtuple("Op", "kind amount node number time")):
    pass


class CartOp(Op, collections.namedtuple("Op", "kind item node number time")):
    pass


def twice(function, *arguments):
    """Returns two results of a call. The clock jumps between them, to expose int(time.time())."""
    global clock_shift
    first = function(*arguments)
    if calls > REPEATED_AT_FIRST and calls % REPEAT_INTERVAL and running[0] != "apply":
        return first, first
    clock_shift = 100003 - clock_shift
    return first, function(*arguments)


def state_from(name, arguments, more):
    return dump(getattr(rule, name)(*map(load, arguments), *more))


def value_of(pickled):
    value = rule.value(load(pickled))
    if value is None:
        raise Fault("none")
    if rule.TYPE == "counter":
        if not isinstance(value, int) or isinstance(value, bool):
            raise Fault("integer", brief(value))
        if abs(value) >= MAX_VALUE:
            raise Fault("digits")
        return int(value)
    if isinstance(value, (str, bytes)) or not hasattr(value, "__iter__"):
        raise Fault("collection", brief(value))
    items = set()
    for item in value:
        if item not in ITEMS:
            raise Fault("item", brief(item))
        items.add(ITEMS[ITEMS.index(item)])
    return sorted(items)


def text_of(thing):
    text = repr(thing)
    return re.sub(r" at 0x[0-9a-fA-F]+>", ">", text) if " at 0x" in text else text


def brief(thing):
    return text_of(thing)[:200]


def describe(error):
    return ": ".join(filter(None, (type(error).__name__, str(error))))[:400]


# States

pickles = []  # by state number
numbers = {}  # by pickle
twins = {}  # by hash of fingerprint and layout: the order within a set makes no new state
distinct = collections.defaultdict(list)  # numbers of unequal states, by hash of fingerprint


@functools.lru_cache(maxsize=20000)
def kept(number):
    """Returns a state for comparing. The rule's four functions never see this object."""
    return load(pickles[number])


def result(name, states, *more):
    """Calls empty, apply or merge, and returns the reply."""
    global calls
    calls += 1
    running[0] = name
    arguments = [pickles[int(state)] for state in states]
    pickled, again = twice(state_from, name, arguments, more)
    if len(pickled) > 8 * MAX_TEXT:
        raise Fault("large")
    if pickled == NONE and not may_return_none(name, arguments):
        raise Fault("none")
    if pickled != again and not load(pickled) == load(again):
        if not load(pickled) == load(pickled):
            raise inequality(load(pickled))
        raise Fault("unrepeatable", brief(load(pickled)), brief(load(again)))
    if pickled not in numbers:
        state, layout = load(pickled), [len(pickled), sum(pickled)]
        summary = hash(fingerprint(state, layout))
        shape = hash((summary, *layout))
        if shape not in twins or not kept(twins[shape]) == state:
            return new_state(state, pickled, summary, shape)
        numbers[pickled] = twins[shape]
    return '{"state":"%d"}' % numbers[pickled]


NONE = dump(None)


def may_return_none(name, arguments):
    """None can be the empty state. Anywhere else it means that a return statement is missing."""
    if name != "empty":
        return name == "merge" and NONE in arguments
    return not any(
        isinstance(node, ast.FunctionDef) and node.name == name
        and not any(isinstance(part, ast.Return) for part in ast.walk(node))
        for node in ast.parse(settings["source"]).body)


def new_state(state, pickled, summary, shape):
    if not state == load(pickled):
        raise inequality(state)
    text = text_of(state)
    if len(text) > MAX_TEXT:
        raise Fault("large")
    running[0] = "value"
    value, again = twice(value_of, pickled)
    if value != again:
        raise Fault("unrepeatable", brief(value), brief(again))
    number = len(pickles)
    reply = {"state": str(number), "value": value}
    candidates = distinct[hash((summary, str(value)))]
    for earlier in candidates:
        if kept(earlier) == state:
            reply["equals"] = str(earlier)
            break
    else:
        reply["text"] = text
        candidates.append(number)
    pickles.append(pickled)
    numbers[pickled] = twins[shape] = number
    return json.dumps(reply)


def load_rule():
    sys.modules[rule.__name__] = rule  # where dataclasses look for the module
    sys.path.append(os.path.dirname(settings["file"]))  # last, so that it hides no standard module
    rule.__file__ = settings["file"]
    exec(compile(settings["source"], RULE, "exec"), vars(rule))
    if getattr(rule, "TYPE", None) not in ("counter", "cart"):
        raise Fault("type")
    for name, parameters in FUNCTIONS.items():
        function = getattr(rule, name, None)
        if not callable(function) or not accepts(function, len(parameters)):
            running[0] = name
            kind = "parameters" if callable(function) else "function"
            raise Fault(kind, "def %s(%s):" % (name, ", ".join(parameters)))
    return json.dumps({"type": rule.TYPE})


def accepts(function, count):
    if not isinstance(function, types.FunctionType):
        return True
    code = function.__code__
    required = code.co_argcount - len(function.__defaults__ or ())
    return required <= count and (count <= code.co_argcount or code.co_flags & 4)  # 4 is *args


def answer(request):
    call = request["call"]
    if call == "merge":
        return result(call, (request["a"], request["b"]))
    if call == "apply":
        op = (CartOp if rule.TYPE == "cart" else CounterOp)(**request["op"])
        return result(call, (request["state"],), op)
    return result(call, ()) if call == "empty" else load_rule()


# Errors and limits

def error_reply(kind, arguments, frames):
    """Blames the innermost of the rule's frames or, if there is none, the function's first line."""
    places = [(line, frame.f_code.co_name) for frame, line in frames
              if frame.f_code.co_filename == RULE]
    function = running[0]
    code = getattr(getattr(rule, function, None), "__code__", None)
    line = code.co_firstlineno if code and code.co_filename == RULE else 0
    if places:
        line = places[-1][0]
        function = next((name for _, name in reversed(places) if name[0] != "<"), function)
    return json.dumps({"error": kind, "arguments": arguments, "line": line, "function": function})


def explain(error):
    frames = traceback.walk_tb(error.__traceback__)
    if isinstance(error, SyntaxError) and error.filename == RULE:
        lines = settings["source"].split("\n")
        line = min(error.lineno or 1, max(1, len(lines) - 1))
        pasted = re.search("[\u00a0\u200b\u2013\u2018-\u201e\u2212]", lines[line - 1])
        if pasted and "character" in error.msg:
            kind, argument = "pasted", "%s (U+%04X)" % (pasted[0], ord(pasted[0]))
        else:
            kind, argument = "syntax", "%s: %s" % (type(error).__name__, error.msg)
        return json.dumps({"error": kind, "arguments": [argument], "line": line})
    if isinstance(error, Fault):
        return error_reply(error.args[0], error.args[1:], frames)
    if isinstance(error, OpError):
        return error_reply("op", error.args, frames)
    if isinstance(error, (SystemExit, MemoryError)):
        return error_reply("exit" if isinstance(error, SystemExit) else "memory", (), frames)
    return error_reply("exception", (describe(error),), frames)


def set_alarm(errors):
    """Covers a loop inside one built-in function, during which watch() cannot run."""
    global has_alarm
    has_alarm = True
    faulthandler.dump_traceback_later(settings["seconds"] * WAIT_FACTOR, file=errors, exit=True)


def watch(send, errors):
    """Ends a call that runs too long. It counts processor time, so a busy machine does no harm."""
    global has_alarm
    watched, spent, used = None, 0, 0
    while True:
        if running:
            set_alarm(errors)
        else:  # an idle runner has no alarm, so it survives a laptop's sleep
            faulthandler.cancel_dump_traceback_later()
            has_alarm = False
        sleep(TICK)
        before, used = used, time.process_time()
        if running is None or running is not watched:
            watched, spent = running, 0
            continue
        spent += max(used - before, TICK / WAIT_FACTOR)
        if spent >= settings["seconds"]:
            frames = traceback.walk_stack(sys._current_frames()[threading.main_thread().ident])
            send(error_reply("timeout", (), reversed(list(itertools.islice(frames, 1000)))))
            exit_now(1)


def supervise():
    """Forks. The parent kills the child, and all that it started, when the child or Hearsay ends."""
    hearsay = os.getppid()
    if os.getpgrp() != os.getpid():
        os.setsid()  # Ctrl+C is for Hearsay alone
    child = os.fork()
    if child == 0:
        return os.setpgid(0, 0)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    ended = status = 0
    try:
        os.setpgid(child, child)
        while not ended and os.getppid() == hearsay:
            sleep(TICK)
            ended, status = os.waitpid(child, os.WNOHANG)
    finally:
        try:
            os.killpg(child, signal.SIGKILL)
            os.waitpid(child, 0)
        finally:
            exit_now(os.WEXITSTATUS(status) if os.WIFEXITED(status) else 128 + os.WTERMSIG(status))


def limit_memory():
    try:
        import resource

        resource.setrlimit(resource.RLIMIT_DATA, (MAX_MEMORY, MAX_MEMORY))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    except (ImportError, ValueError, OSError):
        pass  # Windows has no such limit, and macOS may refuse it


def main():
    global settings, running
    if hasattr(os, "fork"):
        supervise()
    limit_memory()
    # The protocol gets private descriptors, so that print() and input() cannot reach it.
    requests, replies, errors = open(os.dup(0), "rb"), open(os.dup(1), "wb"), os.dup(2)
    nowhere = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(nowhere, descriptor)
    sys.stdout = sys.stderr = open(nowhere, "w", encoding="utf-8", errors="replace")
    faulthandler.enable(errors)
    os._exit = sys.exit  # so that the line is known
    now, now_ns = time.time, time.time_ns
    time.time = lambda: now() + clock_shift
    time.time_ns = lambda: now_ns() + clock_shift * 10 ** 9
    if hasattr(sys, "set_int_max_str_digits"):
        sys.set_int_max_str_digits(0)
    gc.set_threshold(50000)

    def send(line):
        replies.write(line.encode() + b"\n")
        replies.flush()

    send("ready")
    settings = json.loads(requests.readline())
    threading.Thread(target=watch, args=(send, errors), daemon=True).start()
    reserve = []  # memory with which to report a MemoryError
    for line in requests:
        reserve = reserve or [bytes(1 << 23)]
        running = [""]
        if not has_alarm:
            set_alarm(errors)
        try:
            reply = answer(json.loads(line.decode()))
        except BaseException as error:
            reserve.clear()
            reply = explain(error)
        running = None
        send(reply)
    exit_now(0)


main()
