"""Deprecated import path. Use `services.identity.contract.types.enums`."""

from services.chassis.messages import Email
from services.identity.contract.types.enums import (
    FactorMethod,
    FirmRole,
    FirmStatus,
    FreeText,
    Language,
    Name,
    Portal,
    Reason,
    SecretText,
    StaffRole,
)

__all__ = [
    "Email",
    "FactorMethod",
    "FirmRole",
    "FirmStatus",
    "FreeText",
    "Language",
    "Name",
    "Portal",
    "Reason",
    "SecretText",
    "StaffRole",
]
