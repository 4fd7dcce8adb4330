"""A store function that offers a lock takes one. Other tests rarely hit the race without it."""

from __future__ import annotations

import ast
import re

from tests.architecture.checks.sources import Source, python

OFFERS = re.compile(r"_?lock(_|$)")
TAKES = re.compile(r"with_for_update|FOR UPDATE|advisory|upsert|(\b|_)lock(_\w+)?\(|lock=(?!False)")


def without_lock(source):
    """Yield the functions named `lock...`, or with such an option, that lock nothing."""
    module = ast.parse(source.text).body
    constants = {ast.unparse(x.targets[0]): x for x in module if isinstance(x, ast.Assign)}
    for node in (each for each in module if isinstance(each, ast.FunctionDef)):
        if any(map(OFFERS.match, [node.name, *(each.arg for each in node.args.kwonlyargs)])):
            code = node.body[1:] if ast.get_docstring(node) else node.body
            used = [constants[x.id] for x in ast.walk(node) if getattr(x, "id", "") in constants]
            if not TAKES.search(ast.unparse([*code, *used])):
                yield f"{source.path}:{node.name}"


def test_a_function_that_offers_a_lock_takes_one():
    stores = [each for each in python("services") if re.search("/(store|db)[/.]", each.path)]
    assert [name for each in stores for name in without_lock(each)] == []


def test_a_missing_lock_is_found():
    planted = """
NEXT = select(Job).with_for_update()
def lock_due(session): "Uses with_for_update."; return select(Job)
def get(session, *, lock): return find(lock=False)
def lock_next(session): return session.scalar(NEXT)
"""
    assert list(without_lock(Source("store", planted))) == ["store:lock_due", "store:get"]
