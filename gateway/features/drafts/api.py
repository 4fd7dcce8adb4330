"""API routes for comparing, restoring and deleting drafts that several users can edit."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.drafts import (
    CompareDraft,
    DeleteDraft,
    ListDraftVersions,
    RestoreDraft,
)
from services.cases.contract.operations.files import AttachFile

router = resource("drafts", *WRITES)

router.forward("POST", "/cases/{case_id}/form/comparison", CompareDraft)
router.forward("GET", "/cases/{case_id}/form/versions", ListDraftVersions)
router.forward("DELETE", "/cases/{case_id}/form", DeleteDraft, 204)
router.forward("POST", "/cases/{case_id}/form/restore", RestoreDraft)
router.forward("POST", "/cases/{case_id}/form/files", AttachFile, 204)
