"""Handlers that apply the journal's shieldings to what firms see of a case."""

from __future__ import annotations

from typing import Any

from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.journal import CaseShielded, ShieldingChanged
from services.cases.domain.withheld import Withheld
from services.cases.model import Submission
from services.cases.model.case_indexes import FITTER, OWN_REFERENCE
from services.cases.shielding import store
from services.cases.shielding.persons import persons_in
from services.cases.store import cases, documents, drafts, submissions
from services.chassis.db.work import Work
from services.documents.contract.events import DocumentShielded, ShieldingLifted, TextWithheld
from services.documents.contract.names import Names, mentions, opening_of, without_names
from services.documents.contract.passages import passages_of, phrases_of

type BySource = dict[str, list[str]]


def on_shielding_changed(event: DocumentShielded | ShieldingLifted, work: Work) -> None:
    """Hide a document's timeline entry from firms, or show it again."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if documents.upsert_shielding(work, event) and row:
        _publish(LockedCase(work, row))


def on_text_withheld(event: TextWithheld, work: Work) -> None:
    """Store what firms may not read on the case and confirm it, ignoring older revisions."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or (row.withheld and row.withheld.revision >= event.revision):
        return
    case = LockedCase(work, row)
    answers, client = _answers(case, event.sources)
    sources = [source.partition(":") for source in event.sources]
    passages = frozenset(event.passages)
    if row.lifecycle == "appeal":  # its answers are also shown as the appeal's text
        passages |= passages_of(*(str(each) for values in answers.values() for each in values))
    before = row.withheld if row.withheld and not row.withheld.is_provisional else Withheld()
    persons, openings = _secrets(case, event.unpublished_sources)
    row.withheld = Withheld(
        revision=event.revision,
        messages=[key for kind, _, key in sources if kind == "message"],
        answers=answers,
        client=client,
        passages=passages,
        phrases=frozenset((*event.phrases, *event.related_phrases)),
        applicant_id=row.firm.firm_id,
        typed=submissions.typed_answers(row, submissions.list_versions(work.session, row.id)),
        client_sources={x: x in event.sources for x, details in persons.items() if details},
        unpublished_phrases=frozenset(
            (*event.unpublished_phrases, *event.unpublished_related_phrases)
        ),
        names=frozenset(event.names),
        correspondents=frozenset(event.correspondents),
        unpublished_names=frozenset((*event.unpublished_names, *event.unpublished_correspondents)),
    ).covering(row.title, row.client_text)
    if persons:
        store.activate_copies(work.session, row)
    from_firms = (x for source in event.sources for x in openings.get(source, ()))
    if secrets := (row.withheld.names - before.names).union(from_firms):
        for draft in store.lock_drafts(work.session, row):
            _remove_from_draft(lock_as_system(work, draft), secrets)
    if row.withheld.hides_other_than(before):  # firms get no sign of a `public` shielding
        _publish(case)
    confirmation = CaseShielded(
        case_id=row.id,
        revision=event.revision,
        persons=persons,
        openings=openings,
        related_ids=list(store.list_submitted(work.session, row)),
    )
    work.emit(confirmation, utility=row.utility)


def _remove_from_draft(draft: LockedCase, names: Names) -> None:
    """Delete the answers that have a secret. A masked draft could be saved over what it hides."""
    row = draft.row
    kept = Withheld(names=names).form
    for change in drafts.list_changes(draft.work.session, row.id):
        change.rewrite(kept)
    form, unfinished = kept(row.form), kept(row.unfinished)
    if (form, unfinished) != (row.form, row.unfinished) or mentions(row.title, names):
        row.title = without_names(row.title, names)
        draft.set_form(form, unfinished)
        _publish(draft)


def _secrets(case: LockedCase, sources: list[str]) -> tuple[BySource, BySource]:
    """Return the persons' details, and the long answers' openings, that each source gave first.

    A source that gave a detail also gets the later ones, which correct it.
    """
    persons: BySource = {}
    openings: BySource = {}
    before: list[str] = []
    for sent in submissions.list_versions(case.work.session, case.row.id):
        source = _source(sent)
        details = persons_in(case, sent.form, is_application=source == "application")
        texts = [
            opening_of(text)
            for field, text in case.type.text_answers(sent.form)
            if field.type == "long_text" and phrases_of(text)
        ]
        added = [x for x in details if x not in before]
        for known in (x for key, x in persons.items() if x and key != source):
            known.extend(added)
        if source in sources:
            persons.setdefault(source, []).extend(added)
            openings.setdefault(source, []).extend(x for x in texts if x not in before)
        before = details + texts
    return persons, openings


def _source(sent: Submission) -> str:
    return "application" if sent.version == 1 or sent.corrects else f"submission:{sent.version}"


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
        is_application = _source(sent) == "application"
        if _source(sent) in sources:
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
