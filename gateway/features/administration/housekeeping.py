"""Maps each service to the contract module with its health-check and failed-event requests."""

from __future__ import annotations

from typing import Any

from services.cases.contract.operations import housekeeping as cases
from services.documents.contract import operations as documents
from services.identity.contract.operations import housekeeping as identity
from services.notify.contract.operations import housekeeping as notify

HOUSEKEEPING: dict[str, Any] = {
    "identity": identity,
    "cases": cases,
    "documents": documents,
    "notify": notify,
}
