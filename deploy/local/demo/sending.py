"""Complete a refused demo request as its user would: read the subject for its version."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations.order_rules import GetOrderRules, SetOrderRules
from services.cases.contract.operations.orders import GetOrder
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.rules import GetRules, SetRules
from services.chassis.messages import Edit, Query, Request
from services.documents.contract.operations.archive import GetArchiveSettings, SetArchiveSettings
from services.documents.contract.operations.journal import (
    GetPublicJournalSettings,
    SetPublicJournal,
)
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.news import GetNews, PublishNews
from services.notify.contract.operations.roster import ListRosters, SetRotation
from services.notify.contract.operations.seminars import GetSeminar, PublishSeminar, ThankForSeminar

UNREAD = ("VersionRequired", "Outdated")
"""The refusals after which the subject must be read."""


def reading(request: Any, utility: str) -> tuple[Query[Any], str]:
    """Return the query for a command's subject, and the reply's field that has the version."""
    if isinstance(request, PublishNews):
        return GetNews(utility=utility, slug=request.slug), "version"
    if isinstance(request, PublishSeminar | ThankForSeminar):
        return GetSeminar(utility=utility, slug=request.slug), "revision"
    if isinstance(request, SetRotation):
        return ListRosters(), "rotations_version"
    if isinstance(request, Edit):
        settings: dict[type, Query[Any]] = {
            SetRules: GetRules(utility=utility),
            SetOrderRules: GetOrderRules(),
            SetPublicJournal: GetPublicJournalSettings(),
            SetArchiveSettings: GetArchiveSettings(),
        }
        return settings[type(request)], "version"
    subjects: dict[str, Any] = {"order_id": GetOrder, "reference": GetIncident, "case_id": GetCase}
    name = next(each for each in subjects if hasattr(request, each))
    return subjects[name](**{name: getattr(request, name)}), "version_token"


def with_version[R: Request[Any]](request: R, version: object) -> R:
    field = "seen" if isinstance(request, Edit) else "version_token"
    return request.model_copy(update={field: str(version)})
