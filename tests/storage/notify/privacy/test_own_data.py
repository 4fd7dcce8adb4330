"""Export of a person's data from notify, and notify's audit log."""

from __future__ import annotations

from services.chassis.messages import Actor
from services.notify.contract.operations.housekeeping import (
    ExportMine,
    ListActivity,
    ListDeeds,
    ListTrail,
)
from services.notify.contract.operations.news import PublishNews, WriteNews
from tests.storage.notify.desk import (
    CODE,
    NORA,
    NORAS_EMAIL,
    NORAS_MOBILE,
    OTHER_UTILITY,
    UTILITY,
    Desk,
    code_issued,
    staff,
)

AS_NORA = Actor(audience="contractor", user_id=NORA, name="Nora Muffe", utility=UTILITY)
SLUG = "nytt-lop"
EDITOR = staff("editor")


def publish(desk: Desk) -> None:
    """Write and publish a news article as the editor."""
    words = {"nb": "Nytt løp"}
    desk.ask(WriteNews(slug=SLUG, title=words, lead=words, body=words), EDITOR)
    desk.ask(PublishNews(slug=SLUG), EDITOR)


def test_export_contains_contact_details_and_deliveries(desk: Desk) -> None:
    desk.know_nora()
    desk.hear(code_issued())
    desk.deliver()
    entries = desk.ask(ExportMine(), AS_NORA).items
    assert [entry.what for entry in entries] == ["contact", "delivery"]
    assert entries[0].details["email"] == NORAS_EMAIL
    assert entries[1].details["recipient"] == NORAS_MOBILE
    assert entries[1].details["state"] == "sent"
    assert CODE not in repr(entries)
    assert desk.ask(ExportMine(), AS_NORA.model_copy(update={"user_id": "odd"})).items == []


def test_deliveries_are_exported_only_at_the_sending_utility(desk: Desk) -> None:
    desk.know_nora()
    desk.hear(code_issued(), utility=OTHER_UTILITY)
    desk.deliver()
    there = AS_NORA.model_copy(update={"utility": OTHER_UTILITY})
    assert [entry.what for entry in desk.ask(ExportMine(), AS_NORA).items] == ["contact"]
    assert [entry.what for entry in desk.ask(ExportMine(), there).items] == ["contact", "delivery"]


def test_own_activity_is_listed_and_exported(desk: Desk) -> None:
    publish(desk)
    found = desk.ask(ListActivity(), EDITOR)
    assert desk.ask(ListDeeds(), EDITOR) == found
    assert [entry.tag for entry in found.items] == ["news_published.v1", "news_written"]
    assert {chain.name for chain in found.chains} == {SLUG}
    done = [e.details["tag"] for e in desk.ask(ExportMine(), EDITOR).items if e.what == "activity"]
    assert done == ["news_written", "news_published.v1"]
    assert desk.ask(ListActivity(), AS_NORA).items == []


def test_audit_log_is_for_the_utilitys_auditors_and_administrators(desk: Desk) -> None:
    publish(desk)
    for role in ("auditor", "administrator"):
        found = desk.ask(ListTrail(), staff(role))
        assert [entry.tag for entry in found.items] == ["news_published.v1", "news_written"]
        assert [(chain.name, chain.state) for chain in found.chains] == [(SLUG, "whole")]
    assert desk.ask(ListTrail(), staff("auditor", utility=OTHER_UTILITY)).items == []
    assert desk.refused(ListTrail(), EDITOR) == "RoleMissing"
    assert desk.refused(ListTrail(), AS_NORA) == "RoleMissing"
