"""Staff API routes for internal opinions and units. A case's `opinions` field lists its own."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.opinions import (
    AddUnit,
    AnswerOpinion,
    DeleteUnit,
    ListUnits,
    ListWaitingOpinions,
    RequestOpinion,
    SetUnit,
    WithdrawOpinionRequest,
)

router = resource("operator: opinions", *WRITES)

router.forward("GET", "/operator/units", ListUnits)
router.forward("POST", "/operator/units", AddUnit, 201)
router.forward("PUT", "/operator/units/{unit_id}", SetUnit)
router.forward("DELETE", "/operator/units/{unit_id}", DeleteUnit)
router.forward("GET", "/operator/opinions", ListWaitingOpinions)
router.forward("POST", "/cases/{case_id}/opinions", RequestOpinion, 201)
router.forward("POST", "/cases/{case_id}/opinions/{opinion_id}/answer", AnswerOpinion)
router.forward("POST", "/cases/{case_id}/opinions/{opinion_id}/withdraw", WithdrawOpinionRequest)
