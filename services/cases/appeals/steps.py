"""State changes of an appeal (klage).

An appeal is filed on the decided case or submitted as a separate case. For a separate case, each
step is applied to both cases.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from services.cases.appeals import against_reversal
from services.cases.appeals.annulment import annul
from services.cases.case import records
from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.contract.errors import NothingToAppeal
from services.cases.contract.events.appeals import AppealHandled, AppealPrepared, CaseAppealed
from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.authors import written_by
from services.cases.contract.types.enums import AppealStep
from services.cases.contract.types.parties import PersonRef
from services.cases.contract.types.records import ReminderSubject
from services.cases.contract.types.registration import Appellant, Registration
from services.cases.domain.deadlines import interim_due, local_day
from services.cases.model import Case
from services.chassis.messages import Actor
from services.chassis.norway import start_of_day

RESTORING = frozenset({"withdraw_appeal", "reject_appeal", "uphold_decision"})
"""Actions that leave the decision in force and restore the case's status from before the appeal."""


def start_appeal(
    case: LockedCase,
    text: str,
    document_ids: Sequence[str] = (),
    *,
    appeal_case: LockedCase | None = None,
    posted_on: date | None = None,
) -> None:
    """File an appeal against the case's decision, marked as late if it was sent after the deadline.

    It is enough to post it in time (forvaltningsloven section 30).
    `appeal_case` is the separate case, if any. Raises the same errors as `LockedCase.apply`.
    """
    row, work = case.row, case.work
    status_before, received_at = row.status, case.received_at
    appeal_until = None if row.awaits_notice else row.appeal_until
    sent_at = start_of_day(posted_on) if posted_on else received_at
    late = appeal_until is not None and appeal_until <= sent_at
    whose: Appellant | None = None
    if case.registered:
        whose = "other_party" if appeal_case and appeal_case.row.is_registered else "applicant"
        document_ids = list(dict.fromkeys([*document_ids, *case.registered.document_ids]))
    is_other, appellant = whose == "other_party", (appeal_case or case).row
    case.apply("appeal", facts={"late": late, **({"other_party": True} if is_other else {})})
    if appeal_case is not None:
        row.expected_by = appeal_case.row.expected_by  # the separate case sets the deadline
    row.interim_due_at = None if appeal_case else interim_due(received_at)
    row.appeal = AppealView(
        text=text,
        written_by=written_by(work.actor.firm_id, "text"),
        document_ids=list(document_ids),
        by=PersonRef(person_id=work.actor.user_id, name=work.actor.name),
        received_at=received_at,
        posted_on=posted_on,
        registered_for=whose,
        firm_name=appellant.firm.name if appellant.firm_id else "",
        appeal_until=appeal_until,
        state="late" if late else "in_time",
        status_before=status_before,
        body=case.appeal_body,
        case_id=appeal_case.row.id if appeal_case else None,
        case_number=appeal_case.row.number if appeal_case else None,
    )
    if is_other:
        _notify_person(case, "notify_of_appeal")
    case.emit(
        CaseAppealed,
        text=text,
        document_ids=list(document_ids),
        received_at=received_at,
        appeal_until=appeal_until,
        late=late,
        by_other_party=is_other,
        body=row.appeal.body,
        record=records.of_step(case.last_step, text),
    )


def start_appeal_by_case(decided: LockedCase, appeal_case: LockedCase) -> None:
    """File an appeal submitted as a separate case.

    One that staff register or reopen counts from its day of receipt. Another party's grounds stay
    on their own case, where staff can shield, correct or cancel them before the applicant reads.
    """
    sent_at = appeal_case.row.submitted_at
    if sent_at and not appeal_case.by_firm:
        decided.registered = Registration(received_on=local_day(sent_at))
        appeal_case.note("link_appeal", {"case_id": decided.row.id, "number": decided.row.number})
    grounds = "" if appeal_case.row.is_registered else _grounds_of(appeal_case)
    start_appeal(decided, grounds, appeal_case=appeal_case)


def _grounds_of(appeal_case: LockedCase) -> str:
    form, fields = appeal_case.row.form, appeal_case.type.fields.values()
    return "\n\n".join(
        str(form[x.name]) for x in fields if x.type == "long_text" and form.get(x.name)
    )


def prepare_appeal(case: LockedCase, letter: str, view: str) -> None:
    """Store the cover letter to the appeal body, replacing any earlier one.

    Raises the same errors as `LockedCase.apply`.
    """
    work = case.work
    case.apply("prepare_appeal")
    decided = _lock_appealed_case(case) or case.row
    appeal = decided.appeal
    if appeal is not None:
        written = {"letter": letter, "reason": view, "prepared_at": work.now}
        decided.appeal = appeal.model_copy(update=written)
    case.stored_context = replace(case.stored_context, appeal_prepared=True)
    case.emit(
        AppealPrepared,
        letter=letter,
        view=view,
        language=work.actor.language,
        prepared_by=PersonRef(person_id=work.actor.user_id, name=work.actor.name),
        prepared_at=work.now,
        again=appeal is not None and appeal.prepared_at is not None,
        body=appeal.body if appeal else None,
        text=(appeal.text or _grounds_of(case)) if appeal else "",
        received_at=appeal.received_at if appeal else None,
        decided_at=decided.decided_at,
        appellant=appeal.firm_name if appeal else "",
    )


def handle_appeal(
    case: LockedCase, action: str, step: AppealStep, reason: str, **changes: Any
) -> None:
    """Apply an appeal action to the case and, if it is an appeal case, to the appealed case.

    `changes` updates the stored appeal. Raises the errors of `LockedCase.apply` for either case;
    for example, a late appeal must first be admitted on the appealed case.
    """
    row = case.row
    if "settled_at" in changes:
        changes["outcome"] = step
    restores = action in RESTORING and row.appeal is not None and row.lifecycle != "appeal"
    is_other = row.appeal is not None and row.appeal.registered_for == "other_party"
    case.apply(
        action,
        outcome=row.appeal.status_before if restores and row.appeal else "",
        facts={"other_party": True} if is_other else _appeal_body(case, step),
    )
    if step not in ("admitted", "timely"):
        row.interim_due_at = None
    if row.appeal is not None:
        row.appeal = row.appeal.model_copy(update={"reason": reason, **changes})
    sets_aside = action == "overturn_decision" and row.lifecycle != "appeal"
    body = row.appeal.body if row.appeal else None
    # The applicant is owed the reasons for losing the decision. Others concern the appellant.
    shown = reason if sets_aside or not is_other else ""
    record = records.of_step(case.last_step, shown)
    if is_other and step == "withdrawn":
        _notify_person(case, "notify_of_withdrawn_appeal")
    if sets_aside:
        annul(case, AppealHandled, reason, step=step, body=body, record=record)
    else:
        case.emit(AppealHandled, step=step, reason=shown, body=body, record=record)
    if action == "overturn_decision" and row.lifecycle == "appeal":
        against_reversal.overturn(case, reason)
    handle_on_appealed_case(case, action, step, reason, **changes)


def _appeal_body(case: LockedCase, step: AppealStep) -> dict[str, Any]:
    """Return the fact that a rejection's letter must state, since it can be appealed."""
    body = case.appeal_body if step == "rejected" else None
    return {"appeal_body": body} if body else {}


def handle_on_appealed_case(
    case: LockedCase, action: str, step: AppealStep, reason: str, **changes: Any
) -> None:
    """Apply an appeal action to the case that `case` appeals, if there is one."""
    row = _lock_appealed_case(case)
    if row is None:
        return
    decided = LockedCase(case.work, row)
    if action == "withdraw_appeal" and not case.by_firm:
        decided.registered = Registration(received_on=local_day(case.received_at))
    # A pending separate appeal case normally blocks this action, but here it is the source of the
    # action.
    decided.stored_context = replace(decided.stored_context, appeal_case_open=False)
    handle_appeal(decided, action, step, reason, **changes)
    if row.appeal is not None:
        case.stored_context = replace(case.stored_context, appeal=row.appeal.state)


def cancel_on_appealed_case(case: LockedCase) -> None:
    """Remove a wrongly registered appeal from the case that `case` appeals, if there is one."""
    row = _lock_appealed_case(case)
    if row is None or row.appeal is None:
        return
    decided, system = LockedCase(case.work, row), Actor.system("cases", row.utility)
    decided.apply("cancel_appeal", outcome=row.appeal.status_before, actor=system)
    row.appeal = None
    record = records.of_step(decided.last_step)
    decided.emit(AppealHandled, step="cancelled", reason="", body=None, record=record)


def contests(appeal: Case, decided: GuardedCase) -> bool:
    """Return whether the case's present decision can be appealed, and is older than the appeal."""
    decided_at = decided.row.decided_at
    if decided_at is None or decided_at > max(appeal.created_at, appeal.begun_at):
        return False
    return local_day(decided_at) <= local_day(appeal.begun_at) and decided.can_be_appealed


def resume_on_appealed_case(case: LockedCase) -> None:
    """File a reopened appeal case's appeal again. Raises NothingToAppeal."""
    row = case.find_followed_case() if case.row.lifecycle == "appeal" else None
    if row is None or case.find_appealed_case():
        return
    case.work.session.refresh(row, with_for_update=True)
    decided = LockedCase(case.work, row)
    if not contests(case.row, decided):
        raise NothingToAppeal
    start_appeal_by_case(decided, case)


def _notify_person(case: LockedCase, notice: ReminderSubject) -> None:
    """Write a letter about another party's action. A firm gets a mail instead."""
    if case.row.applicant.is_person:
        case.note(notice, {}, actor=Actor.system("cases", case.row.utility))


def _lock_appealed_case(case: LockedCase) -> Case | None:
    row = case.find_appealed_case()
    if row is not None:
        case.work.session.refresh(row, with_for_update=True)
    return row
