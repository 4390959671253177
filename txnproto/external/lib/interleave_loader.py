"""Runs the file of a protocol, and finds all the user's files that it reads."""

from __future__ import annotations
import __future__

import functools
import os
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import CodeType, FrameType, ModuleType
from typing import Any

from interleave import Controller, _effects

MAIN = "__protocol__"
MAX_DATA_FILES = 200  # Further ones count as read after the start.
STANDARD_LIBRARY = os.path.dirname(os.__file__)
PACKAGES = ("site-packages", "dist-packages", "lib-dynload", "DLLs")
SYSTEM = ("<interleave>", "<frozen", STANDARD_LIBRARY + os.sep, "/proc/", "/sys/")


@functools.cache
def has_packages(directory: str) -> bool:
    """Report whether pip has installed packages there, as under its option --target."""
    try:
        return any(name.endswith(".dist-info") for name in os.listdir(directory))
    except OSError:
        return False


def compile_own(source: bytes, path: str) -> CodeType:
    """Compile a user's file. As in Python 3.14, no version then evaluates its annotations."""
    flags = __future__.annotations.compiler_flag
    code: CodeType = compile(source, path, "exec", flags, dont_inherit=True)
    return code


def reuse_generated_code() -> None:
    """Make dataclass and NamedTuple compile each text once, instead of at every load.

    That would take most of the time of a test. Code objects are immutable, so shards
    still share nothing.
    """
    compiled = functools.lru_cache(1024)(functools.partial(compile, dont_inherit=True))

    def execute(mode: str, text: str, *scopes: dict[str, object]) -> object:
        return eval(compiled(text, "<string>", mode), *scopes)

    for module, name, replacement in [
        ("collections", "eval", functools.partial(execute, "eval")),
        ("dataclasses", "exec", functools.partial(execute, "exec")),
        ("typing", "compile", compiled),
        ("annotationlib", "compile", compiled),  # from Python 3.14
    ]:
        if module in sys.modules:
            setattr(sys.modules[module], name, replacement)


class Loader:
    """Runs the file anew for each shard, so that shards share no variables."""

    def __init__(self, path: str) -> None:
        with open(path, "rb") as file:
            self.code = compile_own(file.read(), path)
        # The two differ if the file is a symbolic link.
        paths = [os.path.abspath(path), os.path.realpath(path)]
        self.directories = [os.path.dirname(p) for p in paths]
        self.own = {os.getcwd(), *self.directories}
        given = os.environ["PYTHONPATH"] = os.environ.pop("INTERLEAVE_PYTHONPATH", "")
        os.environ.pop("PYTHONSAFEPATH", None)
        self.path = [os.path.abspath(p) for p in given.split(os.pathsep) if given] + sys.path
        packages = [p for p in self.path if p.endswith(PACKAGES) or has_packages(p)]
        prefixes = [*SYSTEM, *[p + os.sep for p in packages]]
        self.installed = tuple(p for p in prefixes if not paths[0].startswith(p))
        self.modules: list[str] = []  # the names of the user's own
        self.known = set(paths)  # the files that need no further report
        self.missing: set[str] = set()  # at the start, so that creating one changes the hash
        self.written: set[str] = set()
        self.read: dict[str, None] | None = {}  # the others, in order; None once declared
        self.ignore_bytecode()
        self.protect_imports()

    def is_installed(self, path: str) -> bool:
        """Report whether a file belongs to Python, its packages or the system."""
        return path.startswith(self.installed)

    def ignore_bytecode(self) -> None:
        """Compile the user's modules, since __pycache__ misses an edit of equal size and time."""
        original = SourceFileLoader.get_code

        @functools.cache
        def get_code(loader: SourceFileLoader, name: str) -> CodeType | None:
            if self.is_installed(os.fspath(loader.path)):
                return original(loader, name)
            return compile_own(loader.get_data(loader.path), loader.path)

        SourceFileLoader.get_code = get_code  # type: ignore[method-assign]

    def protect_imports(self) -> None:
        """Let only the user's code import from the working directory or the protocol's."""
        original = PathFinder.find_spec

        def find_spec(
            name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
        ) -> ModuleSpec | None:
            frame = sys._getframe(1)
            on_behalf = ("importlib", "_frozen_importlib", "runpy", "pkgutil")
            while frame.f_back and str(frame.f_globals.get("__name__")).startswith(on_behalf):
                frame = frame.f_back
            if path is None and self.is_installed(frame.f_code.co_filename):
                path = [p for p in sys.path if os.path.abspath(p) not in self.own]
            return original(name, path, target)

        PathFinder.find_spec = staticmethod(find_spec)  # type: ignore[method-assign, assignment]

    def load(self) -> type[Controller]:
        for name in self.modules:
            sys.modules.pop(name, None)
        module = sys.modules[MAIN] = ModuleType(MAIN)
        module.__file__ = self.code.co_filename
        sys.path[:] = dict.fromkeys(self.directories + self.path + sys.path)
        exec(self.code, vars(module))
        for value in reversed(vars(module).values()):
            if isinstance(value, type) and issubclass(value, Controller):
                if value.__module__ == MAIN:
                    return value
        raise TypeError("the file defines no subclass of interleave.Controller")

    def notice(self, args: tuple[Any, ...]) -> None:
        """Handle the audit event of a file that is being opened."""
        if isinstance(args[0], int):
            return
        path = os.path.abspath(os.fsdecode(args[0]))
        if path in self.known or self.is_installed(path):
            return
        flags = args[2]
        if flags & (os.O_WRONLY | os.O_RDWR):
            self.written.add(path)
        if flags & (os.O_TRUNC | os.O_EXCL) and path not in (self.read or ()):
            self.known.add(path)  # Its former contents cannot matter.
        if flags & os.O_WRONLY or path in self.known or os.path.isdir(path):
            return
        frame: FrameType | None = sys._getframe()
        while frame and frame.f_code.co_name != "<module>":
            frame = frame.f_back
        if frame and self.is_installed(frame.f_code.co_filename):
            return  # A package is being imported, and reads its configuration.
        if self.read is not None:
            self.read[path] = None
        elif os.path.isfile(path) or not (os.path.exists(path) or path in self.missing):
            self.report("data", path)

    def declare_files(self) -> None:
        """Declare the files that have been read so far."""
        read, self.read = self.read or {}, None
        for name, module in list(sys.modules.items()):
            file = getattr(module, "__file__", None)
            if name == MAIN or not isinstance(file, str) or self.is_installed(file):
                continue
            path = os.path.abspath(file)
            if path.endswith(".py") and path in read and name.replace(".", "_").isidentifier():
                self.modules.append(name)
                suffix = "/__init__.py" if hasattr(module, "__path__") else ".py"
                self.report("module " + name.replace(".", "/") + suffix, path)
            elif path.endswith((".so", ".pyd")):  # The system's loader has opened it.
                read[path] = None
        self.missing = {path for path in read if not os.path.exists(path)}
        # A file that the protocol changes has no stable hash, and counts as read after the start.
        left_out = self.known | self.written
        data = [path for path in read if path not in left_out and os.path.isfile(path)]
        for path in data[:MAX_DATA_FILES]:
            self.report("data", path)

    def report(self, words: str, path: str) -> None:
        self.known.add(path)
        relative = path.removeprefix(self.directories[0] + os.sep)
        _effects.append(words.encode() + b" " + os.fsencode(relative) + b"\n")
