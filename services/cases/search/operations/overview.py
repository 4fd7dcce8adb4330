"""Operations for a user's overview: pending work, unread changes, export and saved views."""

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
    """Return the overview counts, capped at 100, and the firm's next deadlines, in two queries."""
    del request
    waiting = [case_row(listed, work.actor) for listed in overview.list_waiting(work)]
    return Overview(**overview.count(work), next=waiting)


def count_cases(request: CountCases, work: Work) -> CaseCount:
    """Count the visible cases with the given statuses, capped at 100 to stay fast."""
    return CaseCount(count=overview.count_with_status(work, request.status))


def mark_case_seen(request: MarkCaseSeen, work: Work) -> Nothing:
    """Clear the case's unread marker for the caller. Raises CaseNotFound."""
    overview.mark_seen(work, cases.get(work, request.case_id))
    return Nothing()


def export_cases(request: ExportCases, work: Work) -> CasePage:
    """Return a large page of the case list for export, with the same access rules as the list."""
    rows, following = search.page(work, request)
    return CasePage(items=[case_row(listed, work.actor) for listed in rows], next=following)


def list_views(request: ListViews, work: Work) -> SavedViews:
    """List the caller's saved views at this utility and portal."""
    del request
    return SavedViews(items=[saved.view() for saved in saved_views.list_own(work)])


def save_view(request: SaveView, work: Work) -> SavedViewView:
    """Save list filters under a name, replacing a view of that name. Raises TooManyViews."""
    return saved_views.save(work, request.name, request.filters).view()


def drop_view(request: DropView, work: Work) -> Nothing:
    """Delete a saved view. Raises ViewNotFound, also for another user's view."""
    saved_views.delete_view(work, request.view_id)
    return Nothing()
