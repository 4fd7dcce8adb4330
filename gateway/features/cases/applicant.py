"""Looks up what the identity service knows about a user who starts a case."""

from __future__ import annotations

from pydantic import ValidationError

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.types.applicant import Applicant
from services.identity.contract.operations.qualifications import GetApplicant

TIMEOUT_SECONDS = 2.0


async def find_applicant(caller: Caller) -> Applicant | None:
    """Return the value for `CreateCase.applicant`; None if the identity service is unavailable."""
    found = await or_none(caller.call(GetApplicant()), within=TIMEOUT_SECONDS)
    try:
        return Applicant.model_validate(found.model_dump()) if found else None
    except ValidationError:  # stored by an earlier release, with fewer checks
        return None
