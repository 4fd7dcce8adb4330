"""Operations that read a case, a case list or a case's timeline."""

from __future__ import annotations

from services.cases.case.own_reference import without_reference
from services.cases.case.rows import case_row
from services.cases.case.visible import VisibleCase
from services.cases.contract.operations.reading import (
    GetCase,
    GetCaseForStream,
    GetTimeline,
    ListCases,
)
from services.cases.contract.types.case import CasePage, CaseView, MatchedAnswer, Timeline
from services.cases.domain.statuses import BEING_HANDLED
from services.cases.domain.withheld import shown_to, withheld_from
from services.cases.fees import charges
from services.cases.model import Case
from services.cases.search.rules import match_answers
from services.cases.search.store import answers, place_words
from services.cases.store import case_types, cases, previous_firms, search
from services.chassis.db.work import Work, autocommit
from services.chassis.norway import searched_phone


@autocommit
def get_case(request: GetCase, work: Work) -> CaseView:
    """Return a case with its available actions, or its snapshot to a firm it was transferred from.

    Raises CaseNotFound, also if the actor may not see the case.
    """
    return _view(work, request.case_id, cases.read(work, request.case_id))


@autocommit
def get_case_for_stream(request: GetCaseForStream, work: Work) -> CaseView:
    return _view(work, request.case_id, cases.find(work, request.case_id))


def _view(work: Work, case_id: str, row: Case | None) -> CaseView:
    if row is None:
        previous = previous_firms.get(work, case_id)
        return shown_to(work.actor, previous.withheld, previous.view())
    view = VisibleCase(work, row).view()
    if row.is_registered and work.actor.audience == "operator":
        fee = charges.of_case(work.session, row)
        view = view.model_copy(update={"listed_fee_ore": fee.total_ore if fee else 0})
    if row.status in {"draft", *BEING_HANDLED}:
        return view
    return view.model_copy(update={"charged_ore": charges.charged(work, [row.id]).get(row.id, 0)})


@autocommit
def list_cases(request: ListCases, work: Work) -> CasePage:
    """List or search cases, for the firm's overview and the utility's queue.

    A search without hits is retried with spelling-corrected street names. Raises InvalidRequest for
    an invalid cursor or date.
    """
    rows, following = search.page(work, request)
    searched_for = ""
    if request.q and not rows and (request.is_first_page or not search.count(work, request)):
        nearest = place_words.correct(work.session, work.actor.utility, request.q)
        if nearest.lower() != request.q.lower():
            request = request.model_copy(update={"q": nearest})
            rows, following = search.page(work, request)
            searched_for = nearest if rows else ""
    matched = _matched_answers(work, [row.id for row in rows], request.q, shared=request.shared)
    items = [case_row(row, matched.get(row.id, ())) for row in rows]
    total = None
    if request.with_total:
        is_whole = request.is_first_page and not following
        total = len(items) if is_whole else search.count(work, request)
    return CasePage(items=items, next=following, searched_for=searched_for, total=total)


def _matched_answers(
    work: Work, case_ids: list[str], q: str, *, shared: bool
) -> dict[str, list[MatchedAnswer]]:
    if not q or not case_ids:
        return {}
    matched, phone = {}, searched_phone(q)
    for form in answers.list_forms(work.session, tuple(case_ids), q):
        case_type = case_types.get(work.session, form.type, form.type_version)
        values = without_reference(case_type.roles, form.values) if shared else form.values
        withheld = withheld_from(work.actor, form.withheld)
        values = {} if withheld.names else withheld.form(values)  # an excerpt has no author
        texts = list(case_type.text_answers(values))
        by_phone = match_answers(texts, phone, []) if phone else []
        matched[form.case_id] = by_phone or match_answers(texts, q, form.stems)
    return matched


@autocommit
def get_timeline(request: GetTimeline, work: Work) -> Timeline:
    """Return a case's history, oldest first; a previous firm sees it up to the transfer.

    Entries about shielded documents are hidden from firms. Raises CaseNotFound.
    """
    until = None
    if cases.read(work, request.case_id) is None:
        until = previous_firms.get(work, request.case_id).until
    for_firm = work.actor.audience == "contractor"
    list_entries = cases.list_history_for_firm if for_firm else cases.list_history
    entries = list_entries(work.session, request.case_id)
    timeline = Timeline(
        items=[
            entry.view(for_firm=for_firm) for entry in entries if until is None or entry.at <= until
        ]
    )
    return cases.masked(work, request.case_id, timeline)
