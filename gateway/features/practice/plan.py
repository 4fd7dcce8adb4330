"""Loads the practice seed data from `cases.yaml`."""

from __future__ import annotations

import re
from datetime import timedelta
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

from services.chassis import clock
from services.chassis.messages import Message

_HOME = Path(__file__).parent
_DAY = re.compile(r"today([+-]\d+)")
PLAN_OF_PIPES = _HOME / "ledningskart.pdf"
KOMMUNENR = "4601"


class Form(Message):
    """Sample answers and files for one case type."""

    type: str
    files: dict[str, str] = {}
    values: dict[str, Any]


class PlannedCase(Message):
    """A sample case and the actions to perform on it."""

    form: str
    neighbour: bool = False
    title: str
    address: str
    gnr: int
    moves: list[str] = []


class Plan(Message):
    """The sample data of a new training sandbox."""

    practised: str
    forms: dict[str, Form]
    cases: list[PlannedCase]
    emergency: dict[str, Any]

    @property
    def practised_type(self) -> str:
        """The case type that the guided exercise uses."""
        return self.forms[self.practised].type

    def values_of(self, case: PlannedCase) -> dict[str, Any]:
        """Return a sample case's answers, with its address and relative dates resolved."""
        place = {"kommunenr": KOMMUNENR, "gnr": case.gnr, "bnr": 1, "address": case.address}
        fields = {name: _day(value) for name, value in self.forms[case.form].values.items()}
        return {"properties": [place], **fields}


def _day(value: Any) -> Any:
    counted = _DAY.fullmatch(value) if isinstance(value, str) else None
    return (clock.today() + timedelta(days=int(counted[1]))).isoformat() if counted else value


@lru_cache(maxsize=1)
def plan() -> Plan:
    """Load and cache the practice seed data."""
    return Plan.model_validate(yaml.safe_load((_HOME / "cases.yaml").read_text(encoding="utf-8")))
