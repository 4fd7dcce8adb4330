"""The cause of each problem code, from its class's docstring, and how a client fixes it."""

from __future__ import annotations

import importlib
import pkgutil
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import yaml

from gateway.platform.problem import status_of
from services.chassis.messages import Refusal

SERVICES = ("identity", "cases", "documents", "notify")


@dataclass(frozen=True)
class Explanation:
    """What a problem code means to a programmer, in English."""

    code: str
    kind: str
    status: int
    cause: str
    fix: str


@cache
def explanations() -> dict[str, Explanation]:
    """Return every problem code's explanation, in alphabetical order."""
    for service in SERVICES:
        contract = importlib.import_module(f"services.{service}.contract")
        for module in pkgutil.iter_modules(contract.__path__, f"{contract.__name__}."):
            importlib.import_module(module.name)
    fixes = read_fixes()
    return {
        error.__name__: Explanation(
            code=error.__name__,
            kind=error.kind,
            status=status_of(error()),
            cause=" ".join((error.__doc__ or "").split()),
            fix=fixes["codes"].get(error.__name__) or fixes["kinds"][error.kind],
        )
        for error in sorted(_raised(Refusal), key=lambda each: each.__name__)
    }


def read_fixes() -> dict[str, dict[str, str]]:
    """Return the advice in `problem_fixes.yaml`, by kind and by code."""
    source = Path(__file__).with_name("problem_fixes.yaml").read_text(encoding="utf-8")
    return dict(yaml.safe_load(source))


def _raised(base: type[Refusal]) -> Iterator[type[Refusal]]:
    """Yield the product's errors, without `GatewayRefusal`, which is only a base class."""
    for error in base.__subclasses__():
        is_ours = error.__module__.startswith(("services.", "gateway."))
        if is_ours and error.__name__ != "GatewayRefusal":
            yield error
        yield from _raised(error)
