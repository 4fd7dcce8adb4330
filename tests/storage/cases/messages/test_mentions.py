"""`@name` in an internal note notifies that colleague, and never involves a firm."""

from __future__ import annotations

from services.cases.contract.operations.context import ListColleagues
from services.cases.contract.operations.dialogue import ListMessages, SendMessage
from tests.storage.cases.colleagues import hire
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, TRAINING


def test_note_notifies_each_mentioned_colleague_once(desk: Desk) -> None:
    siri = hire(desk, "Siri Sak")
    hire(desk, "Geir Berg", "approver")
    hire(desk, "Eva Tekst", "editor")
    hire(desk, "Olav Nabo", utility=TRAINING)
    case = desk.assigned().case_id
    assert [each.name for each in desk.ask(ListColleagues(), siri).items] == ["Geir Berg"]
    assert desk.refused(ListColleagues(), ADMINISTRATOR).code == "RoleMissing"
    text = "@Geir og @Eva, @Olav, @Ada, @Siri: hva mener dere? Særlig du, @Geir Berg."
    desk.ask(SendMessage(case_id=case, kind="internal_note", text=text), siri)
    [event] = desk.told("colleagues_mentioned")
    assert [each["name"] for each in event["mentioned"]] == ["Geir Berg"]
    [note] = desk.ask(ListMessages(case_id=case), CASEWORKER).items
    assert [each.name for each in note.mentioned] == ["Geir Berg"]
    assert desk.ask(ListMessages(case_id=case), FIRM).items == []


def test_messages_between_firm_and_utility_mention_nobody(desk: Desk) -> None:
    hire(desk, "Geir Berg")
    message = SendMessage(case_id=desk.assigned().case_id, text="Hei @Geir")
    assert [desk.ask(message, actor).mentioned for actor in (FIRM, CASEWORKER)] == [[], []]
    assert desk.told("colleagues_mentioned") == []


def test_ambiguous_name_notifies_all_matches_unless_strict(desk: Desk) -> None:
    hire(desk, "Geir Berg")
    hire(desk, "Geir Dal")
    note = SendMessage(case_id=desk.assigned().case_id, kind="internal_note", text="@Geir?")
    [error] = desk.refused(note.model_copy(update={"strict_mentions": True}), CASEWORKER).errors
    assert (error.code, error.facts) == ("mention_ambiguous", {"names": "Geir Berg, Geir Dal"})
    assert [each.name for each in desk.ask(note, CASEWORKER).mentioned] == ["Geir Berg", "Geir Dal"]
