"""The event that expires the gateways' copies of reference data."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class ReferenceDataChanged(Event):
    """A utility's case types, rules, zones or staff have changed."""

    aggregate_kind: ClassVar[str] = "reference_data"
    aggregate_field: ClassVar[str] = "kind"
    audited: ClassVar[bool] = False

    kind: str


class DecidingAloneChanged(Event):
    """Whether the utility lets one person decide any type of case."""

    aggregate_kind: ClassVar[str] = "utility"
    aggregate_field: ClassVar[str] = "utility"
    audited: ClassVar[bool] = False

    utility: str
    is_allowed: bool
