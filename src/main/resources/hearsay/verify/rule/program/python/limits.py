"""Limits the time and the memory of a rule, and the life of the processes that it starts."""
import faulthandler
import itertools
import os
import signal
import sys
import threading
import time
import traceback

MAX_MEMORY = 1 << 30
TICK = 0.1  # seconds
WAIT_FACTOR = 10  # a call may wait this many times as long as it may compute

exit_now = os._exit


class Watchdog:
    """Ends a call that runs too long. It counts processor time, so a busy machine does no harm."""

    def __init__(self, seconds, errors, report):
        self.request = None  # what the main thread is working on
        self._seconds, self._report = seconds, report
        if hasattr(signal, "setitimer"):
            faulthandler.register(signal.SIGPROF, errors, chain=True)
        self._postpone_signal()
        threading.Thread(target=self._watch, daemon=True).start()

    def _postpone_signal(self):
        """The signal ends a loop inside one built-in function, which blocks other threads."""
        if hasattr(signal, "setitimer"):
            signal.setitimer(signal.ITIMER_PROF, self._seconds + 1)

    def _watch(self):
        watched, start, ticks = None, 0, 0
        while True:
            time.sleep(TICK)
            self._postpone_signal()
            ticks += 1  # unlike the time of day, ticks stand still while a laptop sleeps
            if self.request is None or self.request is not watched:
                watched, start, ticks = self.request, time.process_time(), 0
            elif max(time.process_time() - start, ticks * TICK / WAIT_FACTOR) >= self._seconds:
                frames = traceback.walk_stack(sys._current_frames()[threading.main_thread().ident])
                self._report(reversed(list(itertools.islice(frames, 1000))))
                exit_now(1)


def supervise():
    """Forks. The parent kills the child and all that it started when it or Hearsay ends."""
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
            time.sleep(TICK)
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
