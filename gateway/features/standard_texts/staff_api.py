"""Staff API routes for standard texts and review checklists."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.standard_texts import (
    AddStandardText,
    ChangeStandardText,
    GetCaseTexts,
    GetStandardText,
    ListStandardTexts,
    RestoreStandardText,
    RetireStandardText,
)

router = resource("operator: standard texts", *WRITES)

router.forward("GET", "/operator/standard-texts", ListStandardTexts)
router.forward("POST", "/operator/standard-texts", AddStandardText, 201)
router.forward("GET", "/operator/standard-texts/{text_id}", GetStandardText)
router.forward("PUT", "/operator/standard-texts/{text_id}", ChangeStandardText)
router.forward("POST", "/operator/standard-texts/{text_id}/retire", RetireStandardText)
router.forward("POST", "/operator/standard-texts/{text_id}/restore", RestoreStandardText)
router.forward("GET", "/cases/{case_id}/standard-texts", GetCaseTexts)
