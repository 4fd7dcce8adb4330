"""Declarative base and column types of identity's tables."""

from __future__ import annotations

from typing import Any, ClassVar, Literal

from sqlalchemy import String
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import DeclarativeBase

from services.chassis.db.base import COLUMN_TYPES, new_metadata
from services.identity.contract.events.secrets import CodePurpose
from services.identity.contract.types.api_keys import KeyScope
from services.identity.contract.types.enums import FirmRole, FirmStatus, Language, Portal, StaffRole
from services.identity.contract.types.firm_profile import AddressPurpose
from services.identity.contract.types.qualifications import QualificationState

LoginStage = Literal["factor", "enrol_mobile", "enrol_app", "practice"]
"""The next step of a login attempt. `practice` needs only the sandbox ticket."""
ChallengePurpose = Literal["login", "step_up", "adding", "spent"]
"""The operation that a passkey challenge was issued for; `spent` marks a used passwordless one."""
ENUMS = (
    AddressPurpose,
    ChallengePurpose,
    CodePurpose,
    FirmStatus,
    Language,
    LoginStage,
    Portal,
    QualificationState,
)
"""Literal types stored as text columns. Their values are validated in the requests."""
LISTS = (
    list[KeyScope],
    list[FirmRole],
    list[Language],
    list[Portal],
    list[StaffRole],
    list[FirmRole | StaffRole],
    list[str],
)


class Base(DeclarativeBase):
    """Declarative base of identity's tables."""

    metadata = new_metadata()
    type_annotation_map: ClassVar[dict[Any, Any]] = {
        **COLUMN_TYPES,
        **dict.fromkeys(ENUMS, String),
        **dict.fromkeys(LISTS, JSONB),
    }
