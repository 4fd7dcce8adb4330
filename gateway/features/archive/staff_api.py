"""Staff API routes for the hand-over of journal entries to the archive."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.documents.contract.operations.archive import (
    ConfirmHandover,
    GetArchiveSettings,
    GetCaseArchive,
    ListHandovers,
    ResendHandover,
    ResendHandovers,
    SetArchiveSettings,
)

router = resource("operator: archive", *WRITES)

router.forward("GET", "/operator/archive/settings", GetArchiveSettings)
router.forward("PUT", "/operator/archive/settings", SetArchiveSettings)
router.forward("GET", "/operator/archive/entries", ListHandovers, name="list_archive_entries")
router.forward("POST", "/operator/archive/resend", ResendHandovers, name="resend_archive_entries")
router.forward(
    "POST",
    "/operator/archive/entries/{document_id}/resend",
    ResendHandover,
    name="resend_archive_entry",
)
router.forward(
    "POST",
    "/operator/archive/entries/{document_id}/confirm",
    ConfirmHandover,
    name="confirm_archive_entry",
)
router.forward("GET", "/operator/cases/{case_id}/archive", GetCaseArchive)
