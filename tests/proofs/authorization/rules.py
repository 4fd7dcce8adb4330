"""Load the access rules in matrix.yaml."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, get_args

import yaml

from gateway.settings import Portal
from services.cases.contract.types.moves import StaffMove
from services.chassis import clock
from services.chassis.messages.contracts import declared_in
from services.identity.contract.types.enums import FirmRole, StaffRole
from tests.proofs.authorization.callers import CONTRACTOR, FOREIGN, OPERATOR
from tests.proofs.authorization.requesting import Endpoint

FILE = Path(__file__).with_name("matrix.yaml")
MOVES = "POST /api/v1/cases/{case_id}/actions/"
IN = "in"
BLIND = ("editor", "firm_registrar")
GROUPS: dict[str, tuple[str, ...]] = {
    "firm": get_args(FirmRole),
    "foreign": FOREIGN,
    "staff": get_args(StaffRole),
    "blind": BLIND,
    "readers": tuple(role for role in get_args(StaffRole) if role not in BLIND),
}
OF_PORTAL: dict[Portal, tuple[str, ...]] = {"contractor": CONTRACTOR, "operator": OPERATOR}
STRANGERS: dict[Portal, str] = {"contractor": "stranger", "operator": "stranger at work"}
OUTCOMES = (IN, 401, 403, 404, 409)


@dataclass(frozen=True)
class Rule:
    """An access rule for a group of routes. `said` maps each caller to `in` or a status."""

    name: str
    portals: tuple[Portal, ...]
    said: dict[str, Any]
    endpoints: tuple[Endpoint, ...]

    @property
    def groups(self) -> Iterator[tuple[Any, list[str]]]:
        """Yield each outcome with the callers who should get it."""
        for outcome in dict.fromkeys(self.said.values()):
            yield outcome, [who for who, output in self.said.items() if output == outcome]


@lru_cache(maxsize=1)
def rules() -> tuple[Rule, ...]:
    """Return all rules. Raises ValueError if a caller has no outcome or more than one."""
    future_year = str(clock.today().year + 5)
    written = yaml.safe_load(FILE.read_text("utf-8").replace("$FUTURE_YEAR", future_year))
    named = {route for rule in written for route in rule["routes"]}
    for rule in written:
        if requested := rule["routes"].pop(f"{MOVES}*", None):
            rule["routes"] |= {route: requested for route in _staff_moves() if route not in named}
    return tuple(map(_rule, written))


def _staff_moves() -> list[str]:
    moves = declared_in("services.cases.contract.operations", StaffMove)
    return [f"{MOVES}{move.action}" for move in moves]


def _rule(written: dict[Any, Any]) -> Rule:
    name = written["rule"]
    portals: tuple[Portal, ...] = (
        ("contractor", "operator") if written["of"] == "both" else (written["of"],)
    )
    everybody = [who for portal in portals for who in OF_PORTAL[portal]]
    fields: dict[str, Any] = {}
    for outcome in OUTCOMES:
        for named in written.get(outcome, ()):
            for who in GROUPS.get(named, (named,)):
                if who in fields:
                    raise ValueError(f"{name}: says two things of {who}")
                fields[who] = outcome
    rest = [who for who in everybody if who not in fields]
    if written.get("else") == IN or (rest and "else" not in written):
        raise ValueError(f"{name}: says nothing of {', '.join(rest)}")
    if strangers := fields.keys() - set(everybody):
        raise ValueError(f"{name}: {', '.join(strangers)} not on that portal")
    fields |= dict.fromkeys(rest, written.get("else"))
    fields |= {STRANGERS[portal]: 401 for portal in portals}
    portal = portals[0] if len(portals) == 1 else None
    endpoints = tuple(
        _endpoint(portal, route, requested or {}) for route, requested in written["routes"].items()
    )
    return Rule(name, portals, fields, endpoints)


def _endpoint(portal: Portal | None, route: str, requested: dict[str, Any]) -> Endpoint:
    return Endpoint(
        portal,
        route,
        requested.get("body"),
        requested.get("form"),
        tuple(requested.get("with", {}).items()),
        {True: "object"}.get(requested.get("last"), requested.get("last", "")),
        requested.get("query", ""),
    )
