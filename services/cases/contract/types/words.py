"""Deprecated import path. Use `services.cases.contract.types.enums`."""

from services.cases.contract.types.enums import (
    AppealState,
    AppealStep,
    CaseClass,
    ChangeKind,
    DeficiencyReason,
    FaultCode,
    FieldType,
    FreezeState,
    Outcome,
    Referable,
    RuleKind,
    Severity,
    Status,
    Switch,
    Texts,
    Topic,
    VersionState,
    WaitingOn,
)

__all__ = [
    "AppealState",
    "AppealStep",
    "Ball",
    "CaseClass",
    "ChangeKind",
    "DeficiencyReason",
    "FaultCode",
    "FieldType",
    "FreezeState",
    "Outcome",
    "Referable",
    "RuleKind",
    "Severity",
    "Status",
    "Switch",
    "Texts",
    "Topic",
    "VersionState",
]

Ball = WaitingOn
