"""Notify's tables."""

from services.notify.model.base import Base
from services.notify.model.deliveries import Attempt, Delivery, EarlyCallback, RejectedAccount
from services.notify.model.incidents import Incident, IncidentEntry
from services.notify.model.issues import Issue
from services.notify.model.manual import ManualChapter, ManualQuestion
from services.notify.model.on_call import (
    DutyOverride,
    DutyRotation,
    DutySwap,
    EscalationPlan,
    OnCallPhones,
)
from services.notify.model.preferences import Gathered, Preference
from services.notify.model.public import (
    InspectedFile,
    News,
    NewsReader,
    PublicContact,
    PublicFile,
    PublicNotice,
)
from services.notify.model.read_models import (
    CaseParty,
    Contact,
    FirmContact,
    FirmStanding,
    Freeze,
    Utility,
)
from services.notify.model.seminars import (
    Seminar,
    SeminarOptOut,
    SeminarRemark,
    SeminarSignUp,
    SeminarSlot,
)
from services.notify.model.shift_notes import ShiftNote

__all__ = [
    "Attempt",
    "Base",
    "CaseParty",
    "Contact",
    "Delivery",
    "DutyOverride",
    "DutyRotation",
    "DutySwap",
    "EarlyCallback",
    "EscalationPlan",
    "FirmContact",
    "FirmStanding",
    "Freeze",
    "Gathered",
    "Incident",
    "IncidentEntry",
    "InspectedFile",
    "Issue",
    "ManualChapter",
    "ManualQuestion",
    "News",
    "NewsReader",
    "OnCallPhones",
    "Preference",
    "PublicContact",
    "PublicFile",
    "PublicNotice",
    "RejectedAccount",
    "Seminar",
    "SeminarOptOut",
    "SeminarRemark",
    "SeminarSignUp",
    "SeminarSlot",
    "ShiftNote",
    "Utility",
]
