"""Handlers that apply the journal's shieldings to what firms see of a case."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.contract.events.journal import ShieldingChanged
from services.cases.domain.withheld import Withheld
from services.cases.model.case_indexes import FITTER, OWN_REFERENCE
from services.cases.store import cases, documents, submissions
from services.chassis.db.work import Work
from services.documents.contract.events import DocumentShielded, ShieldingLifted, TextWithheld
from services.documents.contract.passages import passages_of


def on_shielding_changed(event: DocumentShielded | ShieldingLifted, work: Work) -> None:
    """Hide a document's timeline entry from firms, or show it again."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if documents.upsert_shielding(work, event) and row:
        _publish(LockedCase(work, row))


def on_text_withheld(event: TextWithheld, work: Work) -> None:
    """Store what firms may not read on the case, ignoring older revisions."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or (row.withheld and row.withheld.revision >= event.revision):
        return
    case = LockedCase(work, row)
    answers, client = _answers(case, event.sources)
    sources = [source.partition(":") for source in event.sources]
    passages = frozenset(event.passages)
    if row.lifecycle == "appeal":  # its answers are also shown as the appeal's text
        passages |= passages_of(*(str(each) for values in answers.values() for each in values))
    before = row.withheld or Withheld()
    row.withheld = Withheld(
        revision=event.revision,
        messages=[key for kind, _, key in sources if kind == "message"],
        answers=answers,
        client=client,
        passages=passages,
        phrases=frozenset(event.phrases),
        applicant_id=row.firm.firm_id,
        unpublished_phrases=frozenset(event.unpublished_phrases),
    )
    if row.withheld.is_empty and before.is_empty:  # firms get no sign of a `public` shielding
        return
    _publish(case)


def _answers(case: LockedCase, sources: list[str]) -> tuple[dict[str, list[Any]], bool]:
    """Return the values that the shielded submissions gave, and whether one named the client.

    The fields by which a firm finds its job remain, and files are entries of their own.
    """
    kind = case.type
    remaining = {
        kind.property_field,
        *map(kind.roles.name, (OWN_REFERENCE, FITTER)),
        *kind.attachment_fields,
    }
    answers: dict[str, list[Any]] = {}
    before: dict[str, Any] = {}
    client, by_person = False, bool(case.row.addressee or case.row.first_applicant)
    for sent in submissions.list_versions(case.work.session, case.row.id):
        is_application = sent.version == 1 or sent.corrects
        if ("application" if is_application else f"submission:{sent.version}") in sources:
            client |= kind.client(sent.form) != kind.client(before) or (
                by_person and is_application
            )
            for name, value in sent.form.items():
                if name not in remaining and value != before.get(name):
                    answers.setdefault(name, []).append(value)
        before = sent.form
    return answers, client


def _publish(case: LockedCase) -> None:
    case.row.version += 1
    case.emit(ShieldingChanged)
