"""Events about abandoned drafts and unused files."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events.case_event import CaseEvent


class DraftExpiring(CaseEvent):
    """Warning that an inactive draft will be deleted unless it is edited."""

    expires_at: datetime


class DraftExpired(CaseEvent):
    """An inactive draft expired, and its content was erased."""


class FilesRemoved(CaseEvent):
    """Uploaded files that will never be submitted should be erased."""

    document_ids: list[str]
