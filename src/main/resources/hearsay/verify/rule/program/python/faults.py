"""Turns errors into replies that name a place. Faults.java has the wording for each code."""
import os
import re
import sys
import traceback

RULE = "<rule>"  # the file name of the rule's code in tracebacks


class Fault(BaseException):
    """The code of an error, and the arguments of its message."""


class OpError(AttributeError):
    def __init__(self, wrong, op):
        super().__init__(wrong, ", ".join("op." + name for name in op._fields))


def text_of(thing):
    text = repr(thing)
    return re.sub(r" at 0x[0-9a-fA-F]+>", ">", text) if " at 0x" in text else text


def brief(thing):
    return text_of(thing)[:200]


def describe(error):
    return ": ".join(filter(None, (type(error).__name__, str(error))))[:400]


def explain(error, rule):
    if isinstance(error, SyntaxError) and error.filename == RULE:
        return syntax_reply(error, rule.source.split("\n"))
    if isinstance(error, Fault):
        code, arguments = error.args[0], error.args[1:]
    elif isinstance(error, OpError):
        code, arguments = "op", error.args
    elif isinstance(error, (SystemExit, MemoryError)):
        code, arguments = "exit" if isinstance(error, SystemExit) else "memory", ()
    else:
        code, arguments = "exception", (describe(error),)
    return error_reply(code, arguments, traceback.walk_tb(error.__traceback__), rule)


def syntax_reply(error, lines):
    line = min(error.lineno or 1, max(1, len(lines) - 1))
    pasted = re.search("[\u00a0\u200b\u2013\u2018-\u201e\u2212]", lines[line - 1])
    if pasted and "character" in error.msg:
        code, argument = "pasted", "%s (U+%04X)" % (pasted[0], ord(pasted[0]))
    else:
        code, argument = "syntax", "%s: %s" % (type(error).__name__, error.msg)
    return {"error": code, "arguments": [argument], "line": line}


def error_reply(code, arguments, frames, rule):
    """Blames the innermost of the rule's frames or, if there is none, the function's first line.

    If that frame called a helper module, the reply names the place there as well.
    """
    reply = {"error": code, "arguments": arguments}
    reply.update(line=rule.first_line(), function=rule.running)
    helper = {}
    for frame, line in frames:
        file, name = frame.f_code.co_filename, frame.f_code.co_name
        if file == RULE:
            helper = {}
            reply["line"] = line or reply["line"]
            if not name.startswith("<"):
                reply["function"] = name
        elif is_helper(file, rule.folder):
            helper.update(helperFile=os.path.relpath(file, rule.folder), helperLine=line)
            if not name.startswith("<"):
                helper["helperFunction"] = name
    return {**reply, **helper}


def is_helper(file, folder):
    """Python itself may be installed below the rule's folder."""
    folder = os.path.join(folder, "")
    libraries = tuple(path for path in sys.path if path.startswith(folder) and path != folder)
    return file.startswith(folder) and not file.startswith(libraries)
