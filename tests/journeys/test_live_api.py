"""Live updates reach only authorised users, and the stream ends with its session."""

from __future__ import annotations

from tests.journeys.conftest import NewClient
from tests.journeys.forms import plumbing_notice
from tests.journeys.live import Live
from tests.journeys.visitor import Visitor
from tests.support.inputs import INPUTS
from tests.support.waiting import until


def test_a_change_is_seen_by_the_firm_and_by_no_other(
    firm_admin: Visitor, other_firm: Visitor
) -> None:
    with Live(firm_admin) as own, Live(other_firm) as foreign:
        case_id = firm_admin.post("/cases", {"type": "RORM"})["case_id"]
        firm_admin.upload(case_id, "kart.pdf", INPUTS["situasjonsplan.pdf"](), "LEDNINGSKART")
        until(lambda: own.told_of(case_id) >= 2, what="the draft and its file")
        theirs = other_firm.post("/cases", {"type": "FORH"})["case_id"]
        until(lambda: foreign.told_of(theirs), what="the other firm's own draft")
        assert foreign.told_of(case_id) == 0
        assert own.told_of(theirs) == 0


def test_logging_out_elsewhere_ends_the_stream_within_seconds(new_client: NewClient) -> None:
    visitor, same = new_client(), new_client()
    visitor.log_in("montor@rorlegger.example", "+4790000002")
    same.cookies |= visitor.cookies
    with Live(visitor) as live:
        same.request_json("DELETE", "/sessions/current")
        until(lambda: live.ended, what="the end of the stream")
        assert live.of("end") == [{"why": "signed_out"}]


def test_second_stream_of_a_session_replaces_the_first(firm_admin: Visitor) -> None:
    with Live(firm_admin) as first, Live(firm_admin):
        until(lambda: first.ended, what="the end of the first stream")
        assert first.of("end") == [{"why": "replaced"}]


def test_draft_changes_are_not_pushed_to_staff(firm_admin: Visitor, new_client: NewClient) -> None:
    caseworker = new_client("operator")
    caseworker.log_in("saksbehandler@vann.example", "+4790000011")
    with Live(caseworker) as live:
        case_id = firm_admin.post("/cases", {"type": "RORM"})["case_id"]
        plan = INPUTS["situasjonsplan.pdf"]()
        values = plumbing_notice() | {
            "pipe_map": [firm_admin.upload(case_id, "kart.pdf", plan, "LEDNINGSKART")],
            "sketch": [firm_admin.upload(case_id, "skisse.pdf", plan, "MALSATT_SKISSE")],
        }
        body = {"version": firm_admin.get(f"/cases/{case_id}")["version"], "values": values}
        firm_admin.request_json("PATCH", f"/cases/{case_id}/form", json=body)
        assert live.told_of(case_id) == 0
        firm_admin.act(case_id, "submit")
        until(lambda: live.told_of(case_id), what="the submitted case")
