"""The queries of both portals' case pages."""

from __future__ import annotations

from services.cases.contract.operations.context import ListCasesOnProperty
from services.cases.contract.operations.deficiencies import GetSubmissions
from services.cases.contract.operations.dialogue import ListMessages
from services.cases.contract.operations.pages import LoadCasePage, LoadStaffCasePage
from services.cases.contract.operations.reading import GetCase, GetTimeline
from services.cases.contract.operations.standard_texts import GetCaseTexts
from services.cases.contract.types.context import Colleagues
from services.cases.contract.types.dialogue import Dialogue
from services.cases.contract.types.pages import MAX_MESSAGES, CasePageContent, StaffCasePageContent
from services.cases.deficiencies.operations.deficiencies import get_submissions
from services.cases.messages.operations import list_messages
from services.cases.search.operations.context import list_cases_on_property
from services.cases.search.operations.reading import get_case, get_timeline
from services.cases.search.store import presence
from services.cases.standard_texts.operations import get_case_texts
from services.cases.store import cases
from services.chassis.db.work import Work, autocommit

ACTIONS_WITH_TEXTS = frozenset(
    {"request_information", "add_to_letter", "propose_decision", "decide", "answer_statement"}
)


@autocommit
def load_case_page(request: LoadCasePage, work: Work) -> CasePageContent:
    case_id = request.case_id
    case = get_case(GetCase(case_id=case_id), work)
    timeline = get_timeline(GetTimeline(case_id=case_id), work).items
    row = cases.read(work, case_id)
    if row is None:  # the firm sees a snapshot from the transfer
        return CasePageContent(case=case, timeline=timeline)
    related = cases.find_related(work, row, work.actor)
    latest = ListMessages(case_id=case_id, limit=MAX_MESSAGES)
    items = (item for letter in case.deficiencies for item in letter.items)
    is_changed = any(item.target and item.answered_at for item in items)
    is_changed = is_changed or any(step.facts.get("other_changes") for step in timeline)
    news_at = row.firm_news_at if work.actor.audience == "contractor" else row.utility_news_at
    return CasePageContent(
        case=case,
        timeline=timeline,
        dialogue=list_messages(latest, work) if related.messages else Dialogue(items=[], next=None),
        versions=get_submissions(GetSubmissions(case_id=case_id), work).items if is_changed else [],
        has_news=news_at is not None and (related.seen_at is None or related.seen_at < news_at),
    )


@autocommit
def load_staff_case_page(request: LoadStaffCasePage, work: Work) -> StaffCasePageContent:
    case_id = request.case_id
    content = load_case_page(LoadCasePage(case_id=case_id), work)
    writes = any(x.enabled and x.name in ACTIONS_WITH_TEXTS for x in content.case.actions)
    return StaffCasePageContent(
        **dict(content),
        on_property=list_cases_on_property(ListCasesOnProperty(case_id=case_id), work),
        present=Colleagues(items=presence.list_others(work, case_id)),
        texts=get_case_texts(GetCaseTexts(case_id=case_id), work) if writes else None,
    )
