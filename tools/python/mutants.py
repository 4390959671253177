"""Makes the mutants of a protocol in Python: copies with one small change each."""

from __future__ import annotations

import ast
import copy
from collections.abc import Iterator
from typing import NamedTuple

COMPARISONS: dict[type[ast.cmpop], list[type[ast.cmpop]]] = {
    ast.Lt: [ast.LtE, ast.Gt],
    ast.LtE: [ast.Lt, ast.Gt],
    ast.Gt: [ast.GtE, ast.Lt],
    ast.GtE: [ast.Gt, ast.Lt],
    ast.Eq: [ast.NotEq],
    ast.NotEq: [ast.Eq],
    ast.Is: [ast.IsNot],
    ast.IsNot: [ast.Is],
    ast.In: [ast.NotIn],
    ast.NotIn: [ast.In],
}
OPERATORS: dict[type[ast.operator], type[ast.operator]] = {
    ast.Add: ast.Sub,
    ast.Sub: ast.Add,
    ast.BitAnd: ast.BitOr,
    ast.BitOr: ast.BitAnd,
}
FUNCTIONS = {"min": "max", "max": "min", "any": "all", "all": "any"}
FIELDS = {
    "ts": ["first_ts"],
    "first_ts": ["ts"],
    "reads": ["writes"],
    "writes": ["reads"],
    "keys": ["reads", "writes"],
    "exclusive": ["writes"],
}
DECLARATIONS = {
    "reads": ["locked", "final", "validated"],
    "writes": ["deferrable", "at-prepare"],
    "versions": ["latest", "by-start", "by-commit"],
}


class Mutant(NamedTuple):
    place: str  # the function or the class with the change
    change: str
    source: str


def mutants(source: str) -> list[Mutant]:
    """Return the distinct mutants, in the order of the source."""
    tree = ast.parse(source)
    found = {ast.unparse(tree): Mutant("", "", "")}
    for place, parent, field, index in list(sites(tree, "")):
        value = getattr(parent, field)
        old = value if index is None else value[index]
        for new in changes(old, is_condition=field in ("test", "ifs")):
            replace(parent, field, index, new)
            text = ast.unparse(ast.fix_missing_locations(tree))
            replace(parent, field, index, old)
            change = f"line {old.lineno}: {first_line(old)} -> {first_line(new)}"
            found.setdefault(text, Mutant(place, change, text + "\n"))
    return list(found.values())[1:]


def first_line(node: ast.AST) -> str:
    return ast.unparse(ast.fix_missing_locations(node)).splitlines()[0]


def replace(parent: ast.AST, field: str, index: int | None, new: ast.AST) -> None:
    if index is None:
        setattr(parent, field, new)
    else:
        getattr(parent, field)[index] = new


def sites(node: ast.AST, place: str) -> Iterator[tuple[str, ast.AST, str, int | None]]:
    """Yield where each node is. Changes to annotations do nothing, and to __init__ fail at once."""
    for field, value in ast.iter_fields(node):
        children = enumerate(value) if isinstance(value, list) else [(None, value)]
        for index, child in children:
            if not isinstance(child, ast.AST) or field in ("annotation", "returns", "targets"):
                continue
            inner = child.name if isinstance(child, (ast.FunctionDef, ast.ClassDef)) else place
            if not inner and isinstance(child, ast.Assign):  # a threshold, a period or a delay
                yield ast.unparse(child.targets[0]), child, "value", None
            elif inner != "__init__":
                if inner:
                    yield inner, node, field, index
                yield from sites(child, inner)


def changed(node: ast.AST, **fields: object) -> ast.AST:
    new = copy.copy(node)
    for name, value in fields.items():
        setattr(new, name, value)
    return new


def changes(node: ast.AST, is_condition: bool) -> Iterator[ast.AST]:
    if is_condition:
        yield from (ast.Constant(True), ast.Constant(False))
    if isinstance(node, ast.stmt):
        yield from statement_changes(node)
    elif isinstance(node, ast.keyword):
        yield from (
            changed(node, value=ast.Constant(v)) for v in DECLARATIONS.get(node.arg or "", [])
        )
    else:
        yield from expression_changes(node)


def statement_changes(node: ast.stmt) -> Iterator[ast.AST]:
    is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    removable = (ast.Expr, ast.Assign, ast.AugAssign, ast.Delete, ast.For, ast.Break, ast.Continue)
    if isinstance(node, removable) and not is_docstring:
        yield ast.Pass()
    elif isinstance(node, ast.Return) and ast.unparse(node).startswith(
        ("return wait(", "return abort(")
    ):
        yield ast.Return(ast.Name("GRANTED"))
    elif isinstance(node, ast.FunctionDef) and node.name in ("finish", "recover", "reset"):
        yield changed(node, body=[ast.Pass()])


def expression_changes(node: ast.AST) -> Iterator[ast.AST]:
    if isinstance(node, ast.Compare):
        for op in COMPARISONS[type(node.ops[0])]:
            yield changed(node, ops=[op(), *node.ops[1:]])
    elif isinstance(node, ast.BoolOp):
        yield changed(node, op=ast.Or() if isinstance(node.op, ast.And) else ast.And())
        for i in range(len(node.values)):
            yield changed(node, values=node.values[:i] + node.values[i + 1 :])
    elif isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
        yield node.operand
    elif isinstance(node, ast.BinOp) and type(node.op) in OPERATORS:
        yield changed(node, op=OPERATORS[type(node.op)]())
    elif isinstance(node, ast.Constant) and isinstance(node.value, (int, float)):
        yield from map(ast.Constant, other_numbers(node.value))
    elif isinstance(node, ast.Name) and node.id in FUNCTIONS:
        yield ast.Name(FUNCTIONS[node.id])
    elif isinstance(node, ast.Attribute):
        yield from (changed(node, attr=name) for name in FIELDS.get(node.attr, []))


def other_numbers(value: float) -> list[float]:
    """A threshold or a delay changes by a factor, since one more would rarely matter."""
    if isinstance(value, bool):
        return [not value]
    if isinstance(value, float):
        return [0.0, value * 20]
    return [value + 1] if value < 8 else [value // 8, value * 4]
