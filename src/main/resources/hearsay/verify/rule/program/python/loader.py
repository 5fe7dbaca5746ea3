"""Loads the runner's modules from standard input, so that no file is written, and starts it."""
import sys

if sys.version_info < (3, 8):
    sys.exit("This is Python %d.%d." % sys.version_info[:2])
if sys.path and not sys.path[0]:
    del sys.path[0]  # the working folder, where a student's json.py would hide the standard module

import json
import types

package = sys.modules["hearsay_runner"] = types.ModuleType("hearsay_runner")
package.__path__ = []
for name, source in json.loads(sys.stdin.buffer.readline()).items():
    module = types.ModuleType("hearsay_runner." + name)
    module.__package__ = "hearsay_runner"
    sys.modules[module.__name__] = module
    exec(compile(source, "<hearsay %s>" % name, "exec"), vars(module))
sys.modules["hearsay_runner.main"].main()
