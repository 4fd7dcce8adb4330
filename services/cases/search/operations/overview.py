"""A person's own overview: what waits for them, what is new, and filters they saved."""

from __future__ import annotations

from services.cases.case.visible import case_row
from services.cases.contract.operations.overview import (
    CountCases,
    DropView,
    ExportCases,
    GetOverview,
    ListViews,
    MarkCaseSeen,
    SaveView,
)
from services.cases.contract.types.case import CasePage
from services.cases.contract.types.overview import CaseCount, Overview, SavedViews, SavedViewView
from services.cases.search.store import overview, saved_views
from services.cases.store import cases, search
from services.chassis.db.work import Work
from services.chassis.messages import Nothing


def get_overview(request: GetOverview, work: Work) -> Overview:
    """Counts that stop at 100, and the firm's next deadlines; two statements however many cases."""
    del request
    waiting = [case_row(listed, work.actor) for listed in overview.list_waiting(work)]
    return Overview(**overview.count(work), next=waiting)


def count_cases(request: CountCases, work: Work) -> CaseCount:
    """Of the cases one may see; counted to 100 at most, so that it is never slow."""
    return CaseCount(count=overview.count_with_status(work, request.status))


def mark_case_seen(request: MarkCaseSeen, work: Work) -> Nothing:
    """The case is not marked as new to the reader any more. Raises CaseNotFound."""
    overview.mark_seen(work, cases.get(work, request.case_id))
    return Nothing()


def export_cases(request: ExportCases, work: Work) -> CasePage:
    """The list as a file, page by larger page: what one may not see is in no file either."""
    rows, following = search.page(work, request)
    return CasePage(items=[case_row(listed, work.actor) for listed in rows], next=following)


def list_views(request: ListViews, work: Work) -> SavedViews:
    """One's own filters, at this utility and portal."""
    del request
    return SavedViews(items=[saved.view() for saved in saved_views.list_own(work)])


def save_view(request: SaveView, work: Work) -> SavedViewView:
    """Give filters a name; the same name replaces. Raises TooManyViews."""
    return saved_views.save(work, request.name, request.filters).view()


def drop_view(request: DropView, work: Work) -> Nothing:
    """Delete saved filters. Raises ViewNotFound, also for somebody else's."""
    saved_views.delete_view(work, request.view_id)
    return Nothing()
