"""The queries of the start page, the firm's list and the staff queue, and their reference data."""

from __future__ import annotations

from services.cases.case.rows import case_row
from services.cases.case_types.operations.catalogue import list_case_types
from services.cases.completion.operations.duties import list_duties
from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.duties import ListDuties
from services.cases.contract.operations.firm_requests import ListFirmRequests
from services.cases.contract.operations.overview import ListUsualTypes, ListViews
from services.cases.contract.operations.pages import (
    GetReferenceData,
    LoadCaseList,
    LoadQueue,
    LoadStartPage,
)
from services.cases.contract.operations.queue import GetQueueCounts, GetQueueOptions
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.overview import Overview
from services.cases.contract.types.pages import (
    START_PAGE_ROWS,
    CaseListContent,
    QueueContent,
    ReferenceData,
    StartPageContent,
)
from services.cases.domain.deadlines import local_day
from services.cases.firm_requests.operations.own_requests import list_firm_requests
from services.cases.messages.store import list_readers
from services.cases.orders.operations.calendar import get_calendar
from services.cases.search.operations.overview import list_usual_types, list_views
from services.cases.search.operations.queue import get_queue_counts, get_queue_options
from services.cases.search.operations.reading import list_cases
from services.cases.search.store import overview, queue_options
from services.cases.store import list_rows, orders, search
from services.chassis.db.work import Work, autocommit

SHARED_ROWS = 5
_START_LISTS = (
    overview.WAITING,
    ListCases(limit=START_PAGE_ROWS),
    ListCases(shared=True, limit=SHARED_ROWS),
    ListCases(task=["work"], started=True, limit=START_PAGE_ROWS),
)
"""The cases that wait for the firm, and the lists that fill the page if those are too few."""


@autocommit
def load_start_page(_request: LoadStartPage, work: Work) -> StartPageContent:
    lists = search.first_pages(work, _START_LISTS)
    waiting, latest, shared, started = ([*map(case_row, rows)] for rows in lists)
    counts, today = Overview(**overview.count(work), next=waiting), local_day(work.now)
    duties = list_duties(ListDuties(limit=1), work).items if counts.duties == 1 else []
    left_off = orders.list_cases_left_off(work)
    return StartPageContent(
        overview=counts,
        latest=latest,
        shared=shared,
        started=started,
        water_off=[*map(case_row, list_rows.read(work, left_off))],
        today=get_calendar(GetCalendar(from_=today, to=today), work).items,
        requests=list_firm_requests(ListFirmRequests(), work).items,
        only_duty=duties[0] if duties else None,
        usual_types=list_usual_types(ListUsualTypes(), work),
    )


@autocommit
def load_case_list(request: LoadCaseList, work: Work) -> CaseListContent:
    wanted = request.wanted
    elsewhere = wanted.model_copy(update={"shared": True, "limit": SHARED_ROWS})
    is_own_only = wanted.shared or wanted.cursor or wanted.status == ["draft"]
    return CaseListContent(
        found=list_cases(wanted, work),
        shared=[] if is_own_only else list_cases(elsewhere, work).items,
        fitters=[] if request.rows_only else overview.list_fitters(work),
        contacts=[] if request.rows_only else overview.list_contacts(work),
        counts={} if request.rows_only else overview.count_tabs(work),
        views=[] if request.rows_only else list_views(ListViews(), work).items,
    )


@autocommit
def load_queue(request: LoadQueue, work: Work) -> QueueContent:
    return QueueContent(
        found=list_cases(request.wanted, work),
        counts=get_queue_counts(GetQueueCounts(), work),
        columns=queue_options.get_columns(work),
        views=list_views(ListViews(), work).items,
    )


@autocommit
def get_reference_data(_request: GetReferenceData, work: Work) -> ReferenceData:
    utility = work.actor.utility
    if work.actor.audience == "contractor":
        offered = list_case_types(ListCaseTypes(utility=utility), work).items
        return ReferenceData(types={each.code: each.title for each in offered})
    options = get_queue_options(GetQueueOptions(), work)
    return ReferenceData(
        types=options.types,
        zones=options.zones,
        caseworkers=options.caseworkers,
        readers=list_readers(work.session, utility),
    )
