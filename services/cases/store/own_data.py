"""What cases keeps of one person: each kind with the rule of whose it is.

A person is given what they did on this side of this utility. What they wrote under their own name
goes with them; the content of a form is the firm's, so only who still sees the case is given it.
"""

from __future__ import annotations

from typing import Any

from sqlalchemy import (
    ColumnElement,
    Text,
    case,
    cast,
    false,
    func,
    literal,
    select,
    true,
    type_coerce,
)
from sqlalchemy.dialects.postgresql import JSONB

from services.cases.model import (
    Case,
    CaseMessage,
    CaseSeen,
    DeliveredItem,
    DraftChange,
    Duty,
    MessageReading,
    SavedView,
    Submission,
    WorkOrder,
)
from services.cases.store import chain_names
from services.cases.store.access import visible
from services.chassis.db.own_data import ACTIVITY, Rows, Section
from services.chassis.housekeeping import Records
from services.chassis.messages import Actor

NUMBER = func.coalesce(Case.number, "").label("about")


def _side(actor: Actor) -> str:
    return "firm" if actor.audience == "contractor" else "utility"


def _in_firm(actor: Actor) -> ColumnElement[bool]:
    """Nobody does it for the utility."""
    return true() if actor.audience == "contractor" else false()


def _key(case_id: Any, number: Any) -> ColumnElement[str]:
    """Sorts by case, and within it by number."""
    return func.concat(case_id, "/", func.lpad(cast(number, Text), 9, "0")).label("key")


def _while_seen(actor: Actor, content: Any, name: str) -> ColumnElement[Any]:
    return case((visible(actor), content), else_=None).label(name)


def _current_firm_name() -> ColumnElement[Any]:
    """NULL for a case that has ended: it keeps the name it ended under."""
    name = Case.current_firm.op("->>", return_type=Text())(literal("name", Text()))
    return case((Case.waiting_on != "nobody", name), else_=None)


def on_cases(actor: Actor) -> Rows:
    """Cases where the actor is the firm's contact, or the utility's caseworker."""
    named = Case.contact_id if actor.audience == "contractor" else Case.caseworker_id
    part = "contact" if actor.audience == "contractor" else "caseworker"
    return select(
        Case.id.label("key"),
        Case.created_at.label("at"),
        NUMBER,
        literal(part).label("part"),
        Case.type,
        Case.status,
        func.coalesce(_current_firm_name(), Case.firm_name).label("firm_name"),
    ).where(named == actor.user_id, Case.utility == actor.utility)


def messages(actor: Actor) -> Rows:
    """Written by the actor."""
    written = CaseMessage.by_id == actor.user_id, CaseMessage.side == _side(actor)
    return (
        select(
            CaseMessage.id.label("key"),
            CaseMessage.at.label("at"),
            NUMBER,
            CaseMessage.kind,
            CaseMessage.text,
            CaseMessage.document_ids,
            CaseMessage.firm_name,
        )
        .join(Case, Case.id == CaseMessage.case_id)
        .where(*written, Case.utility == actor.utility)
    )


def readings(actor: Actor) -> Rows:
    """Messages the actor has read, as the other side sees it."""
    read = MessageReading.person_id == actor.user_id, MessageReading.side == _side(actor)
    return (
        select(
            MessageReading.message_id.label("key"),
            MessageReading.at.label("at"),
            NUMBER,
            CaseMessage.number.label("message"),
        )
        .join(CaseMessage, CaseMessage.id == MessageReading.message_id)
        .join(Case, Case.id == CaseMessage.case_id)
        .where(*read, Case.utility == actor.utility)
    )


def submissions(actor: Actor) -> Rows:
    """Sent in by the actor."""
    return (
        select(
            _key(Submission.case_id, Submission.version),
            Submission.at.label("at"),
            NUMBER,
            Submission.version,
            Submission.text,
            Submission.items.label("answered_items"),
            _while_seen(actor, Submission.form, "form"),
        )
        .join(Case, Case.id == Submission.case_id)
        .where(_in_firm(actor), Submission.by_id == actor.user_id, Case.utility == actor.utility)
    )


def saves(actor: Actor) -> Rows:
    """Saves of drafts that are still drafts."""
    return (
        select(
            _key(DraftChange.case_id, DraftChange.version),
            DraftChange.at.label("at"),
            literal("").label("about"),
            DraftChange.case_id,
            DraftChange.version,
            _while_seen(actor, DraftChange.after, "answers"),
        )
        .join(Case, Case.id == DraftChange.case_id)
        .where(_in_firm(actor), DraftChange.by_id == actor.user_id, Case.utility == actor.utility)
    )


def seen(actor: Actor) -> Rows:
    """When the actor last looked at each case."""
    return (
        select(CaseSeen.case_id.label("key"), CaseSeen.at.label("at"), NUMBER)
        .join(Case, Case.id == CaseSeen.case_id)
        .where(CaseSeen.person_id == actor.user_id, Case.utility == actor.utility)
    )


def views(actor: Actor) -> Rows:
    """Filters the actor has given a name."""
    return select(
        SavedView.id.label("key"),
        SavedView.created_at.label("at"),
        literal("").label("about"),
        SavedView.name,
        SavedView.filters,
    ).where(
        SavedView.person_id == actor.user_id,
        SavedView.portal == actor.audience,
        SavedView.utility == actor.utility,
    )


def orders(actor: Actor) -> Rows:
    """Work ordered by the actor."""
    return select(
        WorkOrder.id.label("key"),
        WorkOrder.created_at.label("at"),
        WorkOrder.number.label("about"),
        WorkOrder.kind,
        WorkOrder.status,
        type_coerce(WorkOrder.details, JSONB).label("details"),
    ).where(_is(actor, firm=WorkOrder.contact), WorkOrder.utility == actor.utility)


def deliveries(actor: Actor) -> Rows:
    """Parts of the final documentation that the actor delivered, or checked for the utility."""
    by_firm = actor.audience == "contractor"
    at = DeliveredItem.delivered_at if by_firm else DeliveredItem.checked_at
    said = DeliveredItem.text if by_firm else DeliveredItem.reason
    return (
        select(
            func.concat(DeliveredItem.case_id, "/", DeliveredItem.item).label("key"),
            at.label("at"),
            NUMBER,
            DeliveredItem.item,
            said.label("text"),
            DeliveredItem.document_ids,
        )
        .join(Case, Case.id == DeliveredItem.case_id)
        .where(
            _is(actor, firm=DeliveredItem.delivered_by, staff=DeliveredItem.checked_by),
            Case.utility == actor.utility,
        )
    )


def duties(actor: Actor) -> Rows:
    """What permits oblige to, as the actor answered that it was done."""
    return (
        select(
            Duty.id.label("key"),
            Duty.answered_at.label("at"),
            NUMBER,
            Duty.text,
            Duty.number.label("answered_number"),
            Duty.document_ids,
        )
        .join(Case, Case.id == Duty.case_id)
        .where(_is(actor, firm=Duty.answered_by), Case.utility == actor.utility)
    )


def _is(actor: Actor, *, firm: Any, staff: Any = None) -> ColumnElement[bool]:
    """The person whom the column of the actor's side names; nobody where there is none."""
    column = firm if actor.audience == "contractor" else staff
    if column is None:
        return false()
    named: ColumnElement[str] = column.op("->>", return_type=Text())(literal("person_id", Text()))
    return named == actor.user_id


RECORDS = Records(
    (
        Section("case", on_cases),
        Section("message", messages),
        Section("reading", readings),
        Section("submission", submissions),
        Section("order", orders),
        Section("delivery", deliveries),
        Section("duty", duties),
        Section("draft_save", saves),
        Section("case_seen", seen),
        Section("saved_view", views),
        ACTIVITY,
    ),
    chain_names.names,
    (chain_names.sent_cases_only(),),
)
