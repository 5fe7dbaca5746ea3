"""Imports a rule's helper modules from the files that Hearsay found, whatever their names."""
import os
import sys
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import spec_from_file_location

FIELD = "file:"
FOLDER = "__folder__"  # the package in which a relative import looks


class Helpers:
    def __init__(self, settings, folder):
        self._folder = folder
        self._files = {
            field[len(FIELD):]: path for field, path in settings.items() if field.startswith(FIELD)}

    def install(self):
        sys.meta_path.insert(sys.meta_path.index(PathFinder), self)

    def find_spec(self, name, path=None, target=None):
        if name == FOLDER:
            return ModuleSpec(name, None, is_package=True)
        is_relative = name.startswith(FOLDER + ".")
        plain = name[len(FOLDER) + 1:] if is_relative else name
        is_package = any(module.startswith(plain + ".") for module in self._files)
        if not (plain in self._files or is_package) or (not is_relative and self._is_installed(name)):
            return None
        if plain in self._files:
            file = self._files[plain]
            return spec_from_file_location(name, file, loader=SourceFileLoader(name, file))
        # A learning platform may have dropped the package's folder.
        return PathFinder.find_spec(name, path) or ModuleSpec(name, None, is_package=True)

    def _is_installed(self, name):
        """A helper hides no standard module. A rule may have put its own folder on the path."""
        elsewhere = [entry for entry in sys.path if os.path.realpath(entry) != self._folder]
        return PathFinder.find_spec(name.partition(".")[0], elsewhere) is not None
