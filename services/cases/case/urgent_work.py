"""Creation of the draft application that a firm must submit after emergency work."""

from __future__ import annotations

from services.cases.case.locked_draft import LockedDraft
from services.cases.catalogue.approval import work_for
from services.cases.catalogue.case_type import CaseType
from services.cases.contract.types.completion import WorkTerms
from services.cases.contract.types.drafts import Origin
from services.cases.contract.types.enums import OrderKind, Texts
from services.cases.domain.zones import FALLBACK
from services.cases.model import KnownFirm
from services.cases.store import case_types
from services.chassis.db.work import Work

MAX_TITLE_LENGTH = 100
MAX_REASON_LENGTH = 1000


def application_after(work: Work, kind: OrderKind | None = None) -> CaseType | None:
    """Return the case type to submit after emergency work (of an order kind), or None."""
    for case_type in case_types.list_newest(work.session, work.actor.utility, work.now):
        terms = case_type.definition.work
        if terms and terms.after_urgent_work and (kind is None or kind in terms.orders):
            return case_type
    return None


def documentation_after(application: CaseType) -> list[Texts]:
    """Return the labels of the documentation required after emergency work."""
    terms = application.definition.work or WorkTerms()
    applying = work_for(application, application.normalise(terms.urgent_answers), terms)
    return [part.label for part in applying.documentation if part.required]


def begin_draft(
    work: Work,
    application: CaseType,
    firm: KnownFirm,
    *,
    description: str,
    place: str,
    origin: Origin,
    zone: str = "",
) -> LockedDraft:
    """Create a draft prefilled with the answers for emergency work, for the firm to review."""
    terms = application.definition.work or WorkTerms()
    why = {terms.urgent_why: description[:MAX_REASON_LENGTH]} if terms.urgent_why else {}
    answers = application.normalise({**terms.urgent_answers, **why})
    draft = LockedDraft.begin(
        work,
        application,
        firm.ref,
        title=description.splitlines()[0][:MAX_TITLE_LENGTH],
        form=answers,
        origin=origin.model_copy(update={"prefilled": list(answers)}),
    )
    draft.row.place = place
    draft.row.zone = zone or FALLBACK
    return draft
