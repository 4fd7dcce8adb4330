"""Merging the services' audit logs into one page, and the labels of audit tags."""

from __future__ import annotations

import csv
import re
from datetime import UTC, datetime, timedelta

import pytest
from httpx import AsyncClient

from gateway.features.accounts.audit_logs import merge
from gateway.platform.rpc import RemoteRefusal
from gateway.ui.audit_labels import choices, key_of, tag_label
from services.cases.contract.operations import privacy as cases
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CasePage
from services.chassis.i18n import LANGUAGES
from services.chassis.messages.trail import Chain, TrailEntry, TrailPage
from services.documents.contract import operations as documents
from services.documents.contract.operations import ListActivity
from services.identity.contract.operations import trail as identity_trail
from services.identity.contract.operations.trail import ListTrail, RecordExport
from services.notify.contract.operations import housekeeping as notify
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import show_case
from tests.unit.gateway.people import SIGRID, by_cookie

NOON = datetime(2026, 5, 4, 12, tzinfo=UTC)


def entry(minute: int, chain: str = "case:1") -> TrailEntry:
    return TrailEntry(
        entry_id=f"{minute:032x}",
        at=NOON + timedelta(minutes=minute),
        tag="case_submitted.v1",
        chain=chain,
        position=1,
        actor_id="",
        actor_name="",
        actor_audience="",
        actor_firm="",
        actor_roles="",
        facts={},
        trace="",
        hash="",
    )


def trail(*minutes: int, more: bool = False) -> TrailPage:
    items = [entry(minute) for minute in minutes]
    chains = [Chain(chain="case:1", name="VA-1", length=9, state="whole")]
    return TrailPage(items=items, chains=chains, next=items[-1].place if more else None)


def minutes(page: list[TrailEntry]) -> list[int]:
    return [(each.at - NOON) // timedelta(minutes=1) for each in page]


def test_merge_is_newest_first_with_the_cursor_after_the_last_entry() -> None:
    both = merge({"identity": trail(9, 4, 1), "cases": trail(8, 7, 2, more=True)}, 4)
    assert minutes(list(both.items)) == [9, 8, 7, 4]
    assert [each.service for each in both.items] == ["identity", "cases", "cases", "identity"]
    assert both.next == entry(4).place
    assert both.missing == []


def test_a_page_that_shows_everything_has_no_next() -> None:
    both = merge({"identity": trail(3), "cases": trail(2)}, 25)
    assert both.next is None
    assert len(both.chains) == 2
    older = merge({"identity": trail(3), "cases": trail(2, more=True)}, 25)
    assert older.next == entry(2).place, "one of them has more"


def test_chains_of_entries_not_shown_are_left_out() -> None:
    only = merge({"identity": trail(9, 8), "cases": trail(1)}, 2)
    assert [chain.service for chain in only.chains] == ["identity"]


def test_unavailable_service_is_named_and_the_others_are_shown() -> None:
    rest = merge({"identity": trail(3), "cases": None, "notify": trail(2)}, 25)
    assert rest.missing == ["cases"]
    assert minutes(list(rest.items)) == [3, 2]


def test_known_tags_are_translated_and_unknown_tags_are_unchanged() -> None:
    assert tag_label("session_opened.v1", "nb") == "Logget inn"
    assert tag_label("session_opened.v2", "nn") == "Logga inn"
    assert tag_label("login_refused.unknown", "en") == "Login refused, unknown address"
    assert tag_label("written_by_a_newer_service.v1", "nb") == "written_by_a_newer_service.v1"
    assert key_of("document_read") == "document_read"


def test_tag_choices_are_sorted_by_label() -> None:
    for language in LANGUAGES:
        words = [name.casefold() for _key, name in choices(language)]
        assert words == sorted(words)
        assert len(words) > 100


@pytest.mark.anyio
async def test_date_filter_includes_the_whole_last_day(staff_client: AsyncClient, bus: Bus) -> None:
    bus.open_session(
        "rita", SIGRID.model_copy(update={"roles": frozenset({"auditor"})}), "operator"
    )
    bus.answer(ListTrail, trail(1))
    await staff_client.get("/sporing?since=2026-05-04&until=2026-05-05", headers=by_cookie("rita"))
    [requested] = bus.of(ListTrail)
    assert (requested.request.since, requested.request.until) == (
        datetime(2026, 5, 3, 22, tzinfo=UTC),
        datetime(2026, 5, 5, 22, tzinfo=UTC),
    )


def answer_other_logs(bus: Bus) -> None:
    bus.open_session("staff", SIGRID.model_copy(update={"roles": {"auditor"}}), "operator")
    for request in (cases.ListTrail, documents.ListTrail):
        bus.answer(request, TrailPage(items=[], chains=[], next=None))


@pytest.mark.anyio
async def test_export_has_every_page_in_words_and_no_formula(
    staff_client: AsyncClient, bus: Bus
) -> None:
    answer_other_logs(bus)
    bus.answer(notify.ListTrail, TrailPage(items=[], chains=[], next=None))
    fields = {"actor_name": "=Kari()", "facts": {"status": "received"}}
    last = trail(1).model_copy(update={"items": [entry(1).model_copy(update=fields)]})
    bus.answer(ListTrail, lambda request: last if request.cursor else trail(3, 2, more=True))
    exported = await staff_client.get("/api/v1/operator/audit.csv", headers=by_cookie("staff"))
    assert not bus.of(RecordExport), "the audit log records its own export"
    rows = list(csv.DictReader(exported.text.lstrip("\ufeff").splitlines(), delimiter=";"))
    assert [row["Tid"][-8:] for row in rows] == ["14:03:00", "14:02:00", "14:01:00"]
    shown = [rows[-1][column] for column in ("Handling", "Hvem", "Gjelder", "Opplysninger")]
    assert shown == ["Sak sendt inn", "'=Kari()", "VA-1", "Status: Mottatt"]


@pytest.mark.anyio
async def test_export_is_refused_while_a_service_is_down(
    staff_client: AsyncClient, bus: Bus
) -> None:
    answer_other_logs(bus)
    bus.answer(ListTrail, trail(1))
    exported = await staff_client.get("/api/v1/operator/audit.csv", headers=by_cookie("staff"))
    assert exported.status_code == 503


@pytest.mark.parametrize(
    ("code", "kind", "status"),
    [("OutOfService", "unavailable", 200), ("InvalidRequest", "invalid", 422)],
)
@pytest.mark.anyio
async def test_own_activity_tolerates_an_outage_but_not_a_refusal(as_firm, bus, code, kind, status):
    bus.answer(ListActivity, RemoteRefusal(code, kind))
    assert (await as_firm.get("/api/v1/me/activity")).status_code == status


@pytest.mark.anyio
async def test_the_filter_for_a_case_and_its_export_include_document_reads(as_staff, bus):
    bus.answer(ListCases, CasePage(items=[show_case(bus)]))
    for service in (identity_trail, documents):
        bus.answer(service.ListTrail, TrailPage(items=[], chains=[], next=None))
    await as_staff.get("/sporing?service=documents&case=VA-2026-000001")
    await as_staff.get("/api/v1/operator/audit.csv?service=documents&chain=case:1&with_reads=True")
    assert [each.request.with_reads for each in bus.of(documents.ListTrail)] == [True, True]


@pytest.mark.parametrize(("name", "value"), [("chain", "case:1"), ("person", "ab" * 16)])
@pytest.mark.anyio
async def test_the_search_form_retains_the_chosen_case_or_person(as_staff, bus, name, value):
    bus.answer(ListTrail, trail(1))
    page = (await as_staff.get("/sporing", params={name: value})).text
    [field] = re.findall(f'<input[^>]* name="{name}"[^>]*>', page)
    assert f'value="{value}"' in field


@pytest.mark.anyio
async def test_a_cases_log_retains_the_reads_when_a_service_is_chosen(as_staff, bus):
    for service in (identity_trail, documents):
        bus.answer(service.ListTrail, TrailPage(items=[], chains=[], next=None))
    await as_staff.get("/sporing?service=documents&chain=case:1")
    assert [each.request.with_reads for each in bus.of(documents.ListTrail)] == [True]


@pytest.mark.parametrize("query", ["until=9999-12-31", "since=0001-01-01"])
@pytest.mark.anyio
async def test_a_day_at_the_end_of_the_calendar_is_refused(as_staff, query):
    assert (await as_staff.get(f"/sporing?{query}")).status_code == 422
