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
        seed = random.Random.seed
        random.Random.seed = lambda generator, a=None, version=2: seed(
            generator, self._bytes(16) if a is None else a, version)
        for clock in "time", "monotonic", "perf_counter":
            setattr(time, clock, lambda: self.millis / 1000)
            setattr(time, clock + "_ns", lambda: self.millis * 10 ** 6)
        datetime.datetime = datetime_class(self)

    def start_update(self, op):
        self._seed, self._draws, self.millis = "%s %d" % (op.node, op.number), 0, op.time
        random.seed(self._seed)

    def jump(self):
        """Outside an update nothing is reset, so a repeated call exposes a use of chance."""
        self.millis += JUMP_MILLIS

    def _bytes(self, count):
        self._draws += 1
        return hashlib.shake_128(("%s %d" % (self._seed, self._draws)).encode()).digest(count)

    def _uuid1(self, node=None, clock_seq=None):
        ticks = self.millis * 10 ** 4 + 0x01B21DD213814000  # of 100 ns, since 1582
        stamp = (ticks & 0xFFFFFFFF) << 32 | (ticks >> 32 & 0xFFFF) << 16 | ticks >> 48
        return uuid.UUID(bytes=stamp.to_bytes(8, "big") + self._bytes(8), version=1)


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
