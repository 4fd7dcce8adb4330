"""Files of the lifeline (the fallback pager): spooled reports, markers and the on-call list."""

from __future__ import annotations

import json
import os
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from pydantic import ValidationError

from deploy.sandbox import twiml
from services.chassis import clock
from services.notify.contract.events.on_call import OnCallChanged, PhonesFrom
from services.notify.contract.types.emergencies import EmergencyReport, FoundPlace, Place, Reporter
from services.notify.incidents.texts import describe_place, page_values
from services.notify.lifeline.fallback import Fallback
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.report import read_report
from services.notify.lifeline.settings import LifelineSettings
from services.notify.lifeline.spool import Spool

AT = datetime(2026, 2, 1, 3, 30, tzinfo=UTC)
LINK = "http://operator.localhost/hendelser/A-7K3M9Q"
REPORT = EmergencyReport(
    reference="A-7K3M9Q",
    utility="eksempel",
    reported_at=AT,
    place=Place(address="Storgata 1", gnr=12, bnr=3),
    description="Vannet spruter. " * 40,
    severity=1,
    reporter=Reporter(name="Kari Eksempel", phone="+4799900009"),
)


@pytest.fixture
def spool(tmp_path: Path) -> Spool:
    """An empty spool."""
    return Spool(tmp_path)


def put(folder: Path, name: str, content: str = "{}") -> None:
    """Write a file to the spool, as the gateway does."""
    (folder / name).write_text(content, "utf-8")


def test_unsettled_reports_are_found(spool: Spool, tmp_path: Path) -> None:
    put(tmp_path, "A-7K3M9Q.json", REPORT.model_dump_json())
    put(tmp_path, ".0a1b.arriving", "half")
    put(tmp_path, "notes.txt")
    for mark in ("acked", "rung", "stood_down"):
        put(tmp_path, f"A-{mark}.json", REPORT.model_dump_json())
        put(tmp_path, f"A-{mark}.{mark}")
    assert spool.unsettled() == [REPORT]
    assert spool.unsettled() == [REPORT]
    put(tmp_path, "A-7K3M9Q.stood_down")
    assert spool.unsettled() == []


def test_call_and_cancellation_markers_cover_all_their_reports(
    spool: Spool, tmp_path: Path
) -> None:
    assert not spool.is_settled("A-7K3M9Q")
    spool.mark_called(["A-7K3M9Q", "A-888888"], AT, "CA1")
    for reference in ("A-7K3M9Q", "A-888888"):
        facts = json.loads((tmp_path / f"{reference}.rung").read_text())
        assert facts == {"at": AT.isoformat(), "sid": "CA1"}
    for _ in range(2):
        spool.note_stood_down(["A-222222", "A-333333"], AT)
    for reference in ("A-7K3M9Q", "A-888888", "A-222222", "A-333333"):
        assert spool.is_settled(reference)
    assert not [file for file in tmp_path.iterdir() if file.name.startswith(".")]


@pytest.mark.parametrize("reference", ["../A-7K3M9Q", "", "a/b", ".x", "a\n", "x" * 65])
def test_reference_cannot_escape_the_spool_folder(
    spool: Spool, tmp_path: Path, reference: str
) -> None:
    spool.note_stood_down([reference], AT)
    assert list(tmp_path.iterdir()) == []


def test_unknown_fields_from_a_newer_gateway_are_ignored() -> None:
    raw = json.loads(REPORT.model_dump_json())
    raw["new"], raw["place"]["new"], raw["reporter"]["new"] = 1, 2, 3
    assert read_report(json.dumps(raw).encode()) == REPORT


@pytest.mark.parametrize("content", ["", "{", "[]", '{"reference": "A-7K3M9Q"}', "\x00"])
def test_unreadable_report_still_pages(spool: Spool, tmp_path: Path, content: str) -> None:
    put(tmp_path, "A-7K3M9Q.json", content)
    (report,) = spool.unsettled()
    assert report.reference == "A-7K3M9Q"
    words = page_values(report, LINK)
    assert words["severity"] == "KRITISK"
    assert "kunne ikke leses" in words["description"]


def test_page_values_are_short(spool: Spool) -> None:
    words = page_values(REPORT, LINK)
    assert words["place"] == "Storgata 1, gnr. 12 bnr. 3"
    assert words["phone"] == "99 90 00 09"
    assert len(words["description"]) < 310
    cried = REPORT.model_copy(update={"description": "Kom og se!"})
    assert page_values(cried, LINK)["description"] == "Kom og se!"


def test_orphaned_markers_are_purged_after_a_while(spool: Spool, tmp_path: Path) -> None:
    for name in ("A-222222.rung", "A-333333.stood_down", "A-7K3M9Q.stood_down", "A-7K3M9Q.json"):
        put(tmp_path, name)
        os.utime(tmp_path / name, (AT.timestamp(), AT.timestamp()))
    put(tmp_path, "A-444444.stood_down")
    assert spool.delete_orphaned_markers(datetime(2026, 3, 1, tzinfo=UTC)) == 2
    left = sorted(file.name for file in tmp_path.iterdir())
    assert left == ["A-444444.stood_down", "A-7K3M9Q.json", "A-7K3M9Q.stood_down"]


def changed(revision: int, *phones: str, utility: str = "eksempel") -> OnCallChanged:
    """Build notify's event with the phones on call."""
    return OnCallChanged(utility_id=utility, revision=revision, phones=list(phones))


def test_on_call_list_survives_a_restart_and_ignores_older_revisions(tmp_path: Path) -> None:
    kept = OnCallList(tmp_path / "lifeline", ["+4799900001"])
    assert kept.phones("eksempel", AT) == ("+4799900001",)
    kept.update(changed(2, "+4799900002", "+4799900003"))
    kept.update(changed(1, "+4799900004"))
    kept.update(changed(1, "+4799900005", utility="annen"))
    again = OnCallList(tmp_path / "lifeline", ["+4799900001"])
    assert again.phones("eksempel", AT) == ("+4799900002", "+4799900003")
    assert again.phones("annen", AT) == ("+4799900005",)
    assert again.phones("ukjent", AT) == ("+4799900001",)


def test_a_broken_list_falls_back_to_the_configured_phones(tmp_path: Path) -> None:
    put(tmp_path, "on_call.json", "{half")
    kept = OnCallList(tmp_path, ["+4799900001"])
    assert kept.phones("eksempel", AT) == ("+4799900001",)
    kept.update(changed(1, "+4799900002"))
    assert OnCallList(tmp_path, []).phones("eksempel", AT) == ("+4799900002",)


def test_readiness_fails_when_no_phone_is_known(tmp_path: Path) -> None:
    with pytest.raises(LookupError):
        OnCallList(tmp_path, []).ensure_known()
    OnCallList(tmp_path, ["+4799900001"]).ensure_known()
    named = OnCallList(tmp_path, [])
    named.update(changed(1, "+4799900002"))
    named.ensure_known()


def test_phones_are_configured_as_people_write_them(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SPOOL_DIR", str(tmp_path))
    monkeypatch.setenv("LIFELINE_DIR", str(tmp_path))
    monkeypatch.setenv("LIFELINE_PHONES", "+4799900001, +4799900002")
    assert LifelineSettings().lifeline_phones == ("+4799900001", "+4799900002")
    monkeypatch.setenv("LIFELINE_PHONES", "")
    assert LifelineSettings().lifeline_phones == ()


OURS = "+4759440000"


def dialled(file: Path) -> list[list[str]]:
    """Follow the chain of fallback TwiML files from `file`; return the numbers each one dials."""
    first = twiml.parse(file.read_text())[0]
    if not isinstance(first, twiml.Dial):
        return []
    return [[each.number for each in first.numbers], *dialled(file.parent / first.action)]


def test_fallback_documents_dial_in_order_while_the_gateway_is_down(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    kept = OnCallList(tmp_path, [])
    kept.update(changed(1, "+4799900001", "+4799900002"))
    fallback = Fallback(tmp_path / "fallback", kept, "secret", OURS)
    fallback.write()
    (file,) = (tmp_path / "fallback").glob("eksempel-*.xml")
    assert file == Fallback(tmp_path / "fallback", kept, "secret", OURS).file_of("eksempel")
    assert file != Fallback(tmp_path / "fallback", kept, "another", OURS).file_of("eksempel")
    assert dialled(file) == [["+4799900001"], ["+4799900002"], ["+4799900001", "+4799900002"]]
    begins = clock.now() + timedelta(hours=1)
    relieved = changed(2, "+4799900001").model_copy(
        update={"shifts": [PhonesFrom(starts_at=begins, phones=("+4799900003",))]}
    )
    kept.update(relieved)
    fallback.write()
    assert dialled(file) == [["+4799900001"]]
    monkeypatch.setenv("ENVIRONMENT", "sandbox")
    monkeypatch.setenv("CLOCK_OFFSET", "3601")
    fallback.write()
    assert dialled(file)[:2] == [["+4799900003"], ["+4799900001"]]


@pytest.mark.parametrize(
    ("place", "said"),
    [
        (Place(address="Storgata 1", gnr=12), "Storgata 1"),
        (Place(lat=60.39, lon=5.32), "Posisjon 60.39000, 5.32000"),
        (Place(lat=60.39, lon=5.32, near="Kaien 2"), "Ved Kaien 2"),
        (Place(gnr=12, bnr=3, lat=60.39), "gnr. 12 bnr. 3"),
        (Place(gnr=12, bnr=3, lon=5.32), "gnr. 12 bnr. 3"),
    ],
)
def test_incomplete_parts_of_a_place_are_omitted(place: Place, said: str) -> None:
    assert describe_place(place, "nb") == said


def test_position_needs_both_coordinates() -> None:
    with pytest.raises(ValidationError, match="place_missing"):
        FoundPlace(lat=60.39)
