"""Refuses code that the editor's Python runs, but the oldest supported one does not.

It reads the source, so it also finds what a test never executes.
"""

from __future__ import annotations

import ast
import builtins
import io
import tokenize
from collections.abc import Iterator

OLDEST = (3, 9)

# What later versions have added to the modules that a protocol has a use for.
NEW_NAMES = {
    "abc": "update_abstractmethods",
    "builtins": "BaseExceptionGroup EncodingWarning ExceptionGroup PythonFinalizationError "
    "aiter anext",
    "collections.abc": "Buffer",
    "contextlib": "aclosing chdir",
    "copy": "replace",
    "dataclasses": "KW_ONLY",
    "datetime": "UTC",
    "decimal": "IEEEContext IEEE_CONTEXT_MAX_BITS",
    "enum": "CONFORM CONTINUOUS EJECT EnumCheck EnumDict EnumType FlagBoundary KEEP NAMED_FLAGS "
    "ReprEnum STRICT StrEnum UNIQUE global_enum global_enum_repr global_flag_repr global_str "
    "member nonmember pickle_by_enum_name pickle_by_global_name property verify",
    "functools": "Placeholder",
    "hashlib": "file_digest",
    "heapq": "heapify_max heappop_max heappush_max heappushpop_max heapreplace_max",
    "itertools": "batched pairwise",
    "logging": "getHandlerByName getHandlerNames getLevelNamesMapping",
    "math": "cbrt exp2 fma sumprod",
    "operator": "call is_none is_not_none",
    "queue": "ShutDown",
    "random": "binomialvariate",
    "re": "NOFLAG PatternError",
    "statistics": "correlation covariance kde kde_random linear_regression",
    "sys": "exception orig_argv stdlib_module_names",
    "types": "CapsuleType EllipsisType NoneType NotImplementedType UnionType get_original_bases",
    "typing": "Concatenate LiteralString Never NoDefault NotRequired ParamSpec ParamSpecArgs "
    "ParamSpecKwargs ReadOnly Required Self TypeAlias TypeAliasType TypeGuard TypeIs TypeVarTuple "
    "Unpack assert_never assert_type clear_overloads dataclass_transform evaluate_forward_ref "
    "get_overloads get_protocol_members is_protocol is_typeddict override reveal_type",
    "warnings": "deprecated",
}
NEW_MODULES = "annotationlib compression concurrent.interpreters string.templatelib tomllib"
NEW_METHODS = "add_note binomialvariate bit_count from_number total"
NEW_KEYWORDS = {
    "builtins.map": "strict",
    "builtins.zip": "strict",
    "dataclasses.dataclass": "kw_only match_args slots weakref_slot",
    "dataclasses.field": "doc kw_only",
    "statistics.fmean": "weights",
    **{f"bisect.{f}{end}": "key" for f in ("bisect", "insort") for end in ("", "_left", "_right")},
}

Finding = tuple[int, str]  # a line, and what the oldest version lacks


def check(path: str, text: str) -> None:
    """Raise a SyntaxError at the first line that needs a later version."""
    version = "Python {}.{}".format(*OLDEST)
    advice = f"the file must also run on {version}, which may grade it"
    try:
        tree = ast.parse(text, path, feature_version=OLDEST)
    except SyntaxError as error:
        ast.parse(text, path)  # An ordinary error needs no advice.
        error.msg += f": {advice}"
        raise error from None
    for line, what in sorted([*in_f_strings(text), *Names(tree).findings(tree)]):
        source = text.split("\n")[line - 1]
        raise SyntaxError(f"{what} is too new: {advice}", (path, line, None, source))


def in_f_strings(text: str) -> Iterator[Finding]:
    """Find what Python 3.12 has allowed between braces. ast.parse does not."""
    quotes: list[str] = []  # of the f-strings that are open
    for token in tokenize.generate_tokens(io.StringIO(text).readline):
        kind, line = tokenize.tok_name[token.type], token.start[0]
        if kind == "FSTRING_END":
            quotes.pop()
        outer = quotes[:-1] if kind == "FSTRING_MIDDLE" else quotes
        if any(quote in token.string for quote in outer):
            yield line, "an f-string with its own kind of quote between its braces"
        elif outer and (kind == "COMMENT" or "\\" in token.string):
            yield line, "a backslash or a comment between the braces of an f-string"
        elif "\n" in token.string and any(len(quote) == 1 for quote in outer):
            yield line, "a line break between the braces of an f-string"
        if kind == "FSTRING_START":
            quotes.append(token.string.lstrip("fFrR"))


class Names:
    """What the names of a file refer to, regardless of their scopes."""

    def __init__(self, tree: ast.AST) -> None:
        self.imported: dict[str, str] = {}  # the full name of each
        self.starred = ["builtins"]  # the modules whose names need no prefix
        self.own: set[str] = set()  # variables, attributes, functions and classes
        self.classes = {"Answer", "Controller", "Op", "Timer", "Txn"}
        for node in ast.walk(tree):
            if isinstance(node, ast.Import):
                for a in node.names:
                    top = a.name.partition(".")[0]
                    self.imported[a.asname or top] = a.name if a.asname else top
            elif isinstance(node, ast.ImportFrom):
                self.imported |= {a.asname or a.name: f"{node.module}.{a.name}" for a in node.names}
                self.starred += [str(node.module) for a in node.names if a.name == "*"]
            elif isinstance(node, (ast.FunctionDef, ast.ClassDef)):
                self.own.add(node.name)
                if isinstance(node, ast.ClassDef):
                    self.classes.add(node.name)
            elif isinstance(node, ast.arg):
                self.own.add(node.arg)
            elif isinstance(node, (ast.Name, ast.Attribute)) and isinstance(node.ctx, ast.Store):
                self.own.add(node.id if isinstance(node, ast.Name) else node.attr)

    def meanings(self, node: ast.AST) -> list[str]:
        """Return the full names that an expression or an import may stand for."""
        if isinstance(node, ast.Import):
            return [a.name for a in node.names]
        if isinstance(node, ast.ImportFrom):
            return [f"{node.module}.{a.name}" for a in node.names]
        if isinstance(node, ast.Attribute):
            return [f"{owner}.{node.attr}" for owner in self.meanings(node.value)]
        if not isinstance(node, ast.Name) or node.id in self.own:
            return []
        if node.id in self.imported:
            return [self.imported[node.id]]
        return [f"{module}.{node.id}" for module in self.starred]

    def is_type(self, node: ast.AST) -> bool:
        if isinstance(node, ast.Subscript):  # Mode["READ"] is a member of an enum, however.
            return bool(self.meanings(node.value)) and self.is_type(node.value)
        if isinstance(node, ast.Name) and node.id in self.classes:
            return True
        for module, _, name in (full.rpartition(".") for full in self.meanings(node)):
            if module == "builtins" and isinstance(getattr(builtins, name, None), type):
                return True
            if module in ("typing", "collections", "collections.abc") and name in self.imported:
                return True
        return isinstance(node, ast.Constant) and node.value is None

    def findings(self, node: ast.AST) -> Iterator[Finding]:
        line = getattr(node, "lineno", 1)
        if not (isinstance(node, ast.Name) and node.id in self.imported):  # Its import counts.
            yield from ((line, name) for name in self.meanings(node) if is_new(name))
        if isinstance(node, ast.Call):
            for name in self.meanings(node.func):
                new = NEW_KEYWORDS.get(name, "").split()
                yield from ((line, f"{k.arg}= of {name}") for k in node.keywords if k.arg in new)
            method = getattr(node.func, "attr", "")
            if method in NEW_METHODS.split() and method not in self.own:
                yield line, f"the method {method}"
        elif isinstance(node, ast.BinOp) and isinstance(node.op, ast.BitOr):
            if self.is_type(node.left) or self.is_type(node.right):
                yield line, "| between types, except in an annotation,"
        elif isinstance(node, ast.Subscript) and isinstance(node.slice, ast.Tuple):
            items = node.slice.elts
            if any(isinstance(item, ast.Starred) for item in items):
                if items[0].col_offset == node.slice.col_offset:  # It has no parentheses.
                    yield line, "* in an index"
        for child in executed_children(node):
            yield from self.findings(child)


def is_new(name: str) -> bool:
    module, _, last = name.rpartition(".")
    in_new_module = any(f"{name}.".startswith(f"{new}.") for new in NEW_MODULES.split())
    return in_new_module or last in NEW_NAMES.get(module, "").split()


def executed_children(node: ast.AST) -> list[ast.AST]:
    """Leave out annotations, and code that allows for an older version."""
    skipped = [getattr(node, "annotation", None), getattr(node, "returns", None)]
    if isinstance(node, ast.If):
        test = ast.unparse(node.test)
        if "version_info" in test:
            return []
        if test.endswith("TYPE_CHECKING"):
            skipped += node.body
    elif isinstance(node, ast.Try):
        caught = " ".join(ast.unparse(handler.type) for handler in node.handlers if handler.type)
        if any(name in caught for name in ("ImportError", "ModuleNotFound", "AttributeError")):
            skipped += node.body
    return [child for child in ast.iter_child_nodes(node) if child not in skipped]
