"""Runs a rule file for Hearsay, on Python 3.8 or newer. See docs/rule-protocol.md.

Before the protocol starts, the runner announces itself and reads one line with the rule's source.
"""
import faulthandler
import gc
import json
import os
import sys

from .faults import error_reply, explain
from .helpers import Helpers
from .limits import Watchdog, exit_now, limit_memory, supervise
from .rule import Rule


def private_streams():
    """Moves the protocol to other descriptors, so that print() and input() cannot reach it."""
    streams = open(os.dup(0), "rb"), open(os.dup(1), "wb"), os.dup(2)
    nowhere = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(nowhere, descriptor)
    sys.stdout = sys.stderr = open(nowhere, "w", encoding="utf-8", errors="replace")
    return streams


def main():
    if hasattr(os, "fork"):
        supervise()
    limit_memory()
    requests, replies, errors = private_streams()
    faulthandler.enable(errors)
    os._exit = sys.exit  # so that the line is known
    if hasattr(sys, "set_int_max_str_digits"):
        sys.set_int_max_str_digits(0)
    gc.set_threshold(50000)

    def send(line):
        replies.write(line.encode() + b"\n")
        replies.flush()

    def report_timeout(frames):
        send(json.dumps(error_reply("timeout", (), frames, rule)))

    send("\nhearsay-ready Python %d.%d.%d" % sys.version_info[:3])
    settings = json.loads(requests.readline())
    rule = Rule(settings["file"], settings["source"])
    Helpers(settings, rule.folder).install()
    watchdog = Watchdog(settings["seconds"], errors, report_timeout)
    reserve = []  # memory with which to report a MemoryError
    for line in requests:
        reserve = reserve or [bytes(1 << 23)]
        watchdog.request = line
        try:
            reply = rule.answer(json.loads(line.decode()))
        except BaseException as error:
            reserve.clear()
            reply = explain(error, rule)
        watchdog.request = None
        send(json.dumps(reply))
    exit_now(0)
