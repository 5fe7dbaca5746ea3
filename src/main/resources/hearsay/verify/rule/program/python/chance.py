"""Replaces random numbers and the clock, so that an update always has the same result."""
import datetime
import hashlib
import os
import random
import time
import uuid

JUMP_MILLIS = 100003007
EPOCH = 1970, 1, 1


class Chance:
    def __init__(self):
        self._seed, self._draws, self.millis = "", 0, 0
        random.seed(0)
        os.urandom = random._urandom = self._bytes  # behind uuid4 and secrets
        uuid.uuid1 = self._uuid1
        if hasattr(uuid, "uuid7"):
            uuid.uuid6, uuid.uuid7 = self._uuid6, self._uuid7
        self._is_loading = True
        self._generators = {}  # by ID: those that a module made without a seed
        self._set_seed = random.Random.seed
        random.Random.seed = lambda generator, a=None, version=2: self._seed_generator(
            generator, a, version)
        for clock in "time", "monotonic", "perf_counter":
            setattr(time, clock, lambda: self.millis / 1000)
            setattr(time, clock + "_ns", lambda: self.millis * 10 ** 6)
        datetime.datetime = datetime_class(self)

    def start_update(self, op):
        self._seed, self._draws, self.millis = "%s %d" % (op.node, op.number), 0, op.time
        self._is_loading = False
        random.seed(self._seed)
        for generator in self._generators.values():
            self._set_seed(generator, self._bytes(16))

    def jump(self):
        """Outside an update nothing is reset, so a repeated call exposes a use of chance."""
        self._is_loading = False
        self.millis += JUMP_MILLIS

    def _seed_generator(self, generator, seed, version):
        """A seed that the rule chose stays, because every node would draw the same numbers."""
        if seed is not None:
            self._generators.pop(id(generator), None)
        elif self._is_loading:
            self._generators[id(generator)] = generator
        self._set_seed(generator, self._bytes(16) if seed is None else seed, version)

    def _bytes(self, count):
        self._draws += 1
        return hashlib.shake_128(("%s %d" % (self._seed, self._draws)).encode()).digest(count)

    def _ticks(self):
        return self.millis * 10 ** 4 + 0x01B21DD213814000  # of 100 ns, since 1582

    def _uuid1(self, node=None, clock_seq=None):
        ticks = self._ticks()
        stamp = (ticks & 0xFFFFFFFF) << 32 | (ticks >> 32 & 0xFFFF) << 16 | ticks >> 48
        return uuid.UUID(bytes=stamp.to_bytes(8, "big") + self._bytes(8), version=1)

    def _uuid6(self, node=None, clock_seq=None):
        stamp = self._ticks() >> 12 << 16 | self._ticks() & 0xFFF
        return uuid.UUID(bytes=stamp.to_bytes(8, "big") + self._bytes(8), version=6)

    def _uuid7(self):
        stamp = self.millis % (1 << 48) << 16 | self._draws & 0xFFF
        return uuid.UUID(bytes=stamp.to_bytes(8, "big") + self._bytes(8), version=7)


def datetime_class(chance):
    """The built-in class asks the operating system for the time, and cannot be changed."""

    class Datetime(datetime.datetime):
        @classmethod
        def now(cls, tz=None):
            moment = cls(*EPOCH, tzinfo=tz and datetime.timezone.utc)
            moment += datetime.timedelta(milliseconds=chance.millis)
            return moment.astimezone(tz) if tz else moment

        @classmethod
        def utcnow(cls):
            return cls.now()

        today = utcnow

    Datetime.__module__ = Datetime.__name__ = Datetime.__qualname__ = "datetime"
    return Datetime
