"""Spells a state out, so that states can be looked up instead of compared in pairs."""
import collections
import datetime
import enum
import functools
import reprlib
import types
import uuid
from itertools import chain

from .faults import Fault, text_of

ATOMS = {str, int, type(None)}
ATOMS_AND_TUPLES = ATOMS | {tuple}
SEQUENCES = {
    list: "[%s]", collections.UserList: "[%s]", tuple: "(%s)", collections.deque: "deque(%s)"}
MAPPINGS = (dict, collections.UserDict)
SETS = (set, frozenset)
CONTAINERS = (*SEQUENCES, *MAPPINGS, *SETS)
STANDARD_EQUALITY = {kind.__eq__ for kind in (
    *ATOMS, *CONTAINERS, object, collections.Counter, collections.OrderedDict, uuid.UUID,
    datetime.date, datetime.datetime, datetime.timedelta, datetime.timezone)}

# The content of set members and keys whose == looks at all that they hold. The same few tags recur
# in thousands of states.
known_members = {}
known_by_attributes = {}  # the spellings of other members, by flat_key


class Outline:
    """Two spellings of a state.

    content      is the same for equal states. Objects are spelt by their attributes.
    exact        is the same only for states that behave alike. It adds the types, the order of
                 keys, and which mutable parts are one object.
    has_own_eq   tells whether a hand-written __eq__ may find more states equal than content does.
    markers      holds the state's bare object()s, which mean nothing but their identity.
    """

    def __init__(self, state):
        self.has_own_eq = False
        self.markers = []
        self._inexact = 0  # counts the objects whose == may overlook something
        self._seen = {}  # by ID: the number, the content and the part, which keeps the ID in use
        self.content, self.exact = self._spell(state)

    def _spell(self, thing):
        kind = type(thing)
        if kind in ATOMS or kind is tuple and are_plain(thing):
            text = repr(thing)
            return text, text
        if isinstance(thing, (type, types.FunctionType, types.BuiltinFunctionType)):
            return (name_of_code(thing),) * 2
        if kind.__hash__ not in (None, object.__hash__):  # a value, so sharing it has no effect
            return self._spell_new(thing)
        if id(thing) in self._seen:
            number, content, _ = self._seen[id(thing)]
            return content, "@%d" % number
        entry = self._seen[id(thing)] = [len(self._seen), "...", thing]
        entry[1], exact = self._spell_new(thing)
        return entry[1], "%d=%s" % (entry[0], exact)

    def _spell_new(self, thing):
        kind = type(thing)
        if kind in (dict, set, frozenset, list, tuple):
            content, exact = self._container(thing)
        elif isinstance(thing, enum.Enum):
            content = exact = repr(thing)
        elif kind is object:
            self.markers.append(thing)
            content = exact = repr(thing)
        elif isinstance(thing, (int, float, str, bytes)):
            if thing != thing:
                raise Fault("nan")
            is_whole = isinstance(thing, int) or isinstance(thing, float) and thing.is_integer()
            content, exact = repr(int(thing) if is_whole else thing), repr(thing)
        else:
            content, exact = self._object(thing)
        return content, "%s<%s>" % (kind.__qualname__, exact)

    def _spell_all(self, parts):
        """Returns the contents and the exact spellings of a collection's parts."""
        if are_plain(parts):
            texts = list(map(repr, parts))
            return texts, texts
        return tuple(zip(*map(self._spell, parts)))

    def _spell_members(self, members):
        texts = look_up(members)
        if None not in texts:
            return texts, texts
        return tuple(zip(*map(self._spell_member, members, texts)))

    def _spell_member(self, member, known):
        if known:
            return known, known
        flat = flat_key(member)
        if flat in known_by_attributes:
            self.has_own_eq = True
            self._inexact += 1
            return known_by_attributes[flat]
        before = len(self._seen), self._inexact
        content, exact = self._spell(member)
        if before == (len(self._seen), self._inexact):
            known_members[member] = exact = content
        elif flat:
            known_by_attributes[flat] = content, exact
        return content, exact

    def _container(self, thing):
        if isinstance(thing, SETS):
            contents, exacts = self._spell_members(thing)
            content = "set(%s)" % ", ".join(sorted(contents))
            return content, content if exacts == contents else ", ".join(sorted(exacts))
        if isinstance(thing, MAPPINGS):
            keys, exact_keys = self._spell_members(thing)
            values, exact_values = self._spell_all(thing.values())
            entries = zip(keys, values)
            if isinstance(thing, collections.Counter):  # as in Python 3.10 and later
                entries = [entry for entry in entries if entry[1] != "0"]
            order = list if isinstance(thing, collections.OrderedDict) else sorted
            content = "{%s}" % ", ".join(order(map(":".join, entries)))
            return content, ", ".join(chain(exact_keys, exact_values))
        contents, exacts = self._spell_all(thing)
        form = next(form for kind, form in SEQUENCES.items() if isinstance(thing, kind))
        if len(contents) == 1:
            return form % (contents[0] + ","), exacts[0]  # as repr spells a tuple
        return form % ", ".join(contents), ", ".join(exacts)

    def _object(self, thing):
        kind = type(thing)
        named = attributes(thing)
        self.has_own_eq |= has_own_eq(kind)
        self._inexact += has_own_eq(kind) or overlooks_attributes(kind, tuple(named))
        if isinstance(thing, CONTAINERS):
            content, exact = self._container(thing)
            for name in "default_factory", "maxlen":
                named[name] = getattr(thing, name, None)
            return content, exact + self._container(named)[1]
        if is_reduced(kind):
            named["<reduced>"] = thing.__reduce_ex__(4)[1:3]  # a date, say, has no attributes
        elif lacks_text(thing, named):
            kind.__repr__ = attributes_text  # on the class, so that it applies at any depth
        fields = getattr(kind, "__dataclass_fields__", {})
        spelt = [(name, *self._spell(named[name])) for name in sorted(named)]
        content = ["%s=%s" % (name, text) for name, text, _ in spelt
                   if name not in fields or fields[name].compare]
        exact = ["%s=%s" % (name, text) for name, _, text in spelt]
        return "%s(%s)" % (kind.__qualname__, ", ".join(content)), ", ".join(exact)


def are_plain(parts):
    """Tells whether the parts are only strings, integers, None and tuples of those."""
    kinds = set(map(type, parts))
    if kinds <= ATOMS:
        return True
    if not kinds <= ATOMS_AND_TUPLES:
        return False
    tuples = parts if len(kinds) == 1 else [part for part in parts if type(part) is tuple]
    return are_plain(list(chain.from_iterable(tuples)))


def look_up(members):
    """Returns the known content of each member, or None."""
    if not any(map(has_own_eq, set(map(type, members)))):
        try:
            return list(map(known_members.get, members))
        except Exception:
            pass  # an __eq__ inside a member met an object of another class
    return [None] * len(members)


def flat_key(member):
    """Stands in for a member with a hand-written __eq__, if its attributes are plain."""
    if has_own_eq(type(member)) and type(member).__base__ is object:
        named = attributes(member)
        if named and are_plain(named.values()):
            return (type(member), *named.items())
    return ()


def name_of_code(thing):
    """A lambda is a new object each time that its line runs, so it is known by its code."""
    if not isinstance(thing, types.FunctionType):
        return text_of(thing)
    cells = [cell.cell_contents for cell in thing.__closure__ or ()]
    return "function%s" % text_of((hash(thing.__code__), thing.__defaults__, cells))


def attributes(thing):
    named = {name: getattr(thing, name) for name in slots(type(thing)) if hasattr(thing, name)}
    named.update(getattr(thing, "__dict__", ()))
    return named


@functools.lru_cache(maxsize=1000)
def slots(kind):
    return [name for base in kind.__mro__ if vars(base).get("__slots__")
            for name, slot in vars(base).items() if isinstance(slot, types.MemberDescriptorType)]


@functools.lru_cache(maxsize=1000)
def overlooks_attributes(kind, names):
    """Tells whether an == that is not hand-written leaves out one of the attributes."""
    if not is_generated(kind.__eq__):
        return bool(names) and issubclass(kind, CONTAINERS)
    fields = getattr(kind, "__dataclass_fields__", {})
    return not all(name in fields and fields[name].compare for name in names)


def is_reduced(kind):
    """Tells whether the class itself says what its objects hold, as a date or a logger does."""
    return (kind.__reduce__, kind.__reduce_ex__) != (object.__reduce__, object.__reduce_ex__)


def is_generated(method):
    """Tells whether @dataclass wrote the method."""
    code = getattr(getattr(method, "__wrapped__", method), "__code__", None)
    return code is not None and code.co_filename == "<string>"


@functools.lru_cache(maxsize=1000)
def has_own_eq(kind):
    return kind.__eq__ not in STANDARD_EQUALITY and not is_generated(kind.__eq__)


def lacks_text(thing, named):
    """A dataclass prints only the attributes that it declares."""
    method = type(thing).__repr__
    if method is object.__repr__:
        return bool(named)
    declared = getattr(thing, "__dataclass_fields__", named)
    return is_generated(method) and not named.keys() <= declared.keys()


@reprlib.recursive_repr()
def attributes_text(thing):
    fields = ", ".join("%s=%r" % pair for pair in attributes(thing).items())
    return "%s(%s)" % (type(thing).__name__, fields)


def comparable(thing):
    """Replaces the outer objects that have no equality of their own by their attributes."""
    kind = type(thing)
    if kind.__eq__ is not object.__eq__ or not attributes(thing):
        return thing
    return kind, {name: comparable(part) for name, part in attributes(thing).items()}


def members(state):
    """Returns the objects in a state's collections whose class lacks equality. Each comes with its
    content, and with whether it is in a set or a key. Two with the same content are twins."""
    found, seen = [], set()

    def visit(parts, is_in_collection, is_hashed):
        for part in parts:
            if isinstance(part, (type, types.FunctionType, enum.Enum)) or (
                    is_reduced(type(part)) and not isinstance(part, CONTAINERS)):
                continue
            named = attributes(part)
            is_plain = type(part).__eq__ is object.__eq__
            if is_in_collection and is_plain and named:
                found.append((part, Outline(part).content, is_hashed))
            if id(part) in seen:
                continue
            seen.add(id(part))
            if isinstance(part, tuple):
                visit(part, is_in_collection, is_hashed)
            elif isinstance(part, CONTAINERS):
                visit(part, True, isinstance(part, SETS + MAPPINGS))
            if isinstance(part, MAPPINGS):  # equal entries of two keys are no twins
                visit(part.values(), is_in_collection, False)
            visit(named.values(), is_in_collection, is_hashed and is_generated(type(part).__eq__))

    visit([state], False, False)
    return found
