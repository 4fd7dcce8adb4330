"""The legal bases for shielding (restricting access to) a document, and how long it lasts."""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, date, datetime
from typing import Any

import pytest
from pydantic import ValidationError

from services.chassis.messages import Actor, InvalidRequest, RoleMissing
from services.documents.catalogue import legal_bases
from services.documents.catalogue.legal_bases import Bases
from services.documents.contract.operations import ShieldDocument
from services.documents.journal.rules import ends_at, ensure_not_past, names_file


def test_every_legal_basis_has_a_restriction_and_a_reference() -> None:
    for basis in legal_bases.offered():
        assert legal_bases.restriction(basis.code) in legal_bases.table().restrictions
        assert basis.reference.startswith(("fvl. §", "offl. §", "sikkerhetsloven §"))


def changed(how: Callable[[dict[str, Any]], None]) -> dict[str, Any]:
    """Return the legal bases table as a dict, after the callback `how` has mutated it."""
    data = legal_bases.table().model_dump()
    how(data)
    return data


@pytest.mark.parametrize(
    "how",
    [
        lambda data: data["bases"].append(data["bases"][0]),
        lambda data: data["bases"][0].update(restriction="XX"),
        lambda data: data["restrictions"].update(XX=data["restrictions"]["UO"]),
        lambda data: data["bases"][0].update(reference="fordi"),
        lambda data: data["bases"][0].update(law="Loven"),
        lambda data: data["bases"][0]["title"].pop("nn"),
        lambda data: data.update(bases=[]),
    ],
)
def test_inconsistent_table_is_refused(how: Callable[[dict[str, Any]], None]) -> None:
    with pytest.raises(ValidationError):
        Bases.model_validate(changed(how))


def test_retired_basis_is_not_offered_but_still_resolves(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    code = legal_bases.offered()[0].code
    legal_bases.ensure_offered(code, "basis")
    data = changed(lambda data: data["bases"][0].update(retired=True))
    table = Bases.model_validate(data)
    monkeypatch.setattr(legal_bases, "table", lambda: table)
    with pytest.raises(InvalidRequest):
        legal_bases.ensure_offered(code, "basis")
    assert legal_bases.restriction(code) == "UO"


@pytest.mark.parametrize(
    ("last", "ends"),
    [
        (date(2026, 1, 31), datetime(2026, 1, 31, 23, tzinfo=UTC)),
        (date(2026, 3, 29), datetime(2026, 3, 29, 22, tzinfo=UTC)),
        (date(2026, 10, 25), datetime(2026, 10, 25, 23, tzinfo=UTC)),
    ],
)
def test_the_last_day_ends_at_midnight_in_oslo(last: date, ends: datetime) -> None:
    assert ends_at(last) == ends


def test_shielding_without_a_last_day_never_ends() -> None:
    assert ends_at(None) is None


def test_today_in_oslo_is_the_earliest_last_day() -> None:
    late = datetime(2026, 6, 1, 22, 30, tzinfo=UTC)  # the 2nd in Oslo
    ensure_not_past(date(2026, 6, 2), late, "ends_on")
    ensure_not_past(None, late, "ends_on")
    with pytest.raises(InvalidRequest):
        ensure_not_past(date(2026, 6, 1), late, "ends_on")


@pytest.mark.parametrize(
    ("role", "may"),
    [("caseworker", True), ("approver", True), ("archivist", True), ("zone_operator", False)],
)
def test_who_may_shield(role: str, may: bool) -> None:
    actor = Actor(audience="operator", user_id="s", utility="u", roles=frozenset({role}))
    if may:
        ShieldDocument.access.ensure(actor)
    else:
        with pytest.raises(RoleMissing):
            ShieldDocument.access.ensure(actor)


@pytest.mark.parametrize(
    ("text", "named"),
    [("Se plan.pdf.", True), ("situasjonsplan.pdf", False), ("plan.pdf-kopi.png", False)],
)
def test_a_letter_names_a_file_by_its_whole_name(text: str, named: bool) -> None:
    assert names_file({"items": [1, text]}, "plan.pdf") is named
