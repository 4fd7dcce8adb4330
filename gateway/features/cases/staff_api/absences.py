"""Staff API routes for approvers' absences and substitutes."""

from __future__ import annotations

from gateway.platform.api.router import WRITES, resource
from services.cases.contract.operations.absences import AddAbsence, EndAbsence, ListAbsences

router = resource("operator: absences", *WRITES)

router.forward("GET", "/operator/absences", ListAbsences)
router.forward("POST", "/operator/absences", AddAbsence)
router.forward("DELETE", "/operator/absences/{person_id}", EndAbsence)
