"""Wall-clock times without a time zone."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from services.cases.contract.types.orders import Hours


def test_hours_round_trip_as_hh_mm() -> None:
    fields = {"from": "08:00", "to": "09:30"}
    assert Hours.model_validate(fields).model_dump(mode="json") == fields


def test_a_time_with_a_zone_is_refused_beside_one_without() -> None:
    with pytest.raises(ValidationError, match="must not have a time zone"):
        Hours.model_validate({"from": "08:00", "to": "09:00:00Z"})
