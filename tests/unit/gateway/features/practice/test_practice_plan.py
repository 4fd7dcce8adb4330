"""Seed data of a new practice utility, the training tenant in which users try the portal."""

from __future__ import annotations

import re
from datetime import date

import phonenumbers
import pytest

from gateway.features.practice.moves import MOVES
from gateway.features.practice.plan import plan
from services.cases.contract.types.case import CaseView
from services.chassis import clock

NUMBER = re.compile(r"\+47\d{8}|\b\d\d(?: \d\d){3}\b")


def test_seed_phone_numbers_are_not_real() -> None:
    order = MOVES["order"].request(CaseView.model_construct(case_id="case-1"))
    numbers = NUMBER.findall(f"{plan()!r} {order!r}")
    assert len(numbers) == 3
    theirs = [
        each for each in numbers if phonenumbers.is_valid_number(phonenumbers.parse(each, "NO"))
    ]
    assert theirs == []


def test_seed_dates_are_relative_to_today(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(clock, "today", lambda: date(2026, 3, 10))
    answers = [plan().values_of(case) for case in plan().cases]
    assert "2026-03-24" in [each.get("planned_start") for each in answers]
    assert "2026-03-07" in [each.get("handed_out_on") for each in answers]
