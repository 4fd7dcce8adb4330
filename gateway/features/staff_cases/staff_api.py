"""Staff API routes for paper cases and letters to post."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.staff_cases import (
    CorrectRegistration,
    LinkAppeal,
    ListUnlinkedAppeals,
    RegisterCase,
    ReissueLetter,
)
from services.documents.contract.operations.posting import ListLettersToPost, RecordPosting

router = resource("operator: cases", *WRITES)

router.forward("POST", "/operator/registered-cases", RegisterCase, 201)
router.forward("POST", "/operator/registered-cases/{case_id}/corrections", CorrectRegistration)
router.forward("GET", "/operator/unlinked-appeals", ListUnlinkedAppeals)
router.forward("POST", "/operator/unlinked-appeals/{case_id}/link", LinkAppeal)
router.forward("GET", "/operator/letters-to-post", ListLettersToPost)
router.forward("POST", "/operator/letters-to-post/posting", RecordPosting, 204)
router.forward("POST", "/operator/cases/{case_id}/reissue-letter", ReissueLetter)
