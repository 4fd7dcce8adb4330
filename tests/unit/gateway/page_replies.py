"""Replies to the pages' queries, put together from the replies that a test sets for their parts."""

from __future__ import annotations

from gateway.platform.rpc import CallFailed
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.deficiencies import GetSubmissions
from services.cases.contract.operations.dialogue import ListMessages
from services.cases.contract.operations.firm_requests import ListFirmRequests
from services.cases.contract.operations.overview import GetOverview
from services.cases.contract.operations.pages import (
    LoadCaseList,
    LoadCasePage,
    LoadQueue,
    LoadStaffCasePage,
    LoadStartPage,
)
from services.cases.contract.operations.queue import GetQueueCounts, GetQueueOptions
from services.cases.contract.operations.reading import GetCase, GetTimeline, ListCases
from services.cases.contract.types.overview import Overview, UsualTypes
from services.cases.contract.types.pages import (
    CaseListContent,
    CasePageContent,
    QueueContent,
    StaffCasePageContent,
    StartPageContent,
)
from services.cases.contract.types.queue import QueueCounts, QueueOptions
from services.documents.contract.operations import ListDocuments
from services.documents.contract.operations.archive import LoadCaseDocuments
from services.documents.contract.types import CaseDocuments


def page_replies(reply):
    """Return each query's handler. `reply` returns the reply to a part, or raises its failure."""

    def optional(request):
        try:
            return reply(request)
        except CallFailed:
            return None

    def items(request):
        return getattr(optional(request), "items", [])

    def case(request):
        return {
            "case": reply(GetCase(case_id=request.case_id)),
            "timeline": reply(GetTimeline(case_id=request.case_id)).items,
            "dialogue": optional(ListMessages(case_id=request.case_id)),
            "versions": items(GetSubmissions(case_id=request.case_id)),
        }

    return {
        LoadCasePage: lambda request: CasePageContent(**case(request)),
        LoadStaffCasePage: lambda request: StaffCasePageContent(**case(request)),
        LoadCaseDocuments: lambda request: CaseDocuments(
            items=reply(ListDocuments(case_id=request.case_id)).items
        ),
        LoadCaseList: lambda request: CaseListContent(found=reply(request.wanted)),
        LoadQueue: lambda request: QueueContent(
            found=reply(request.wanted),
            counts=optional(GetQueueCounts()) or QueueCounts(),
            columns=(optional(GetQueueOptions()) or QueueOptions()).columns,
        ),
        LoadStartPage: lambda _: StartPageContent(
            latest=reply(ListCases()).items,
            overview=optional(GetOverview())
            or Overview(ours=0, theirs=0, drafts=0, unread=0, next=[]),
            today=items(GetCalendar()),
            requests=items(ListFirmRequests()),
            usual_types=UsualTypes(items=[]),
        ),
    }
