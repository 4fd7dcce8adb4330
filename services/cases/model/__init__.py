"""SQLAlchemy models of the cases service.

Shared by all features of the service. May import only `catalogue`, `domain` and `contract`.
"""

from services.cases.model.absences import Absence
from services.cases.model.base import Base
from services.cases.model.case import Case
from services.cases.model.case_rules import CaseRule
from services.cases.model.catalogue import CaseTypeDraft, CaseTypeVersion, CatalogueSetting
from services.cases.model.completion import DeliveredItem
from services.cases.model.dialogue import CaseMessage, MailAnswer, MessageNotice, MessageReading
from services.cases.model.drafts import DraftChange
from services.cases.model.duties import Duty
from services.cases.model.exemptions import FreezeExemption, FreezeReminder
from services.cases.model.feed import Feed, FeedItem, PendingChange
from services.cases.model.firm_requests import FirmRequest, TakeoverAttempt
from services.cases.model.handling_rounds import HandlingRound, PublishedHandlingTime
from services.cases.model.history import CaseExtension, CaseHistory, ClockInterval
from services.cases.model.journal import DisposedCase, JournalBackfill, JournalBacklog
from services.cases.model.legacy_cases import (
    AwaitedParty,
    LegacyImportJob,
    LegacyValueMapping,
    StagedCase,
)
from services.cases.model.letters import Letter, LetterItem, PreparedLetter, Submission
from services.cases.model.map_layers import MapLayer, MapObject, UnusedImport
from services.cases.model.opinions import Opinion, Unit
from services.cases.model.orders import OrderSetup, WorkOrder
from services.cases.model.overview import CaseSeen, QueueLayout, SavedView
from services.cases.model.parties import CaseParty, PreviousFirm
from services.cases.model.read_models import CaseDocument, KnownFirm, KnownPerson, KnownUtility
from services.cases.model.standard_texts import UtilityText
from services.cases.model.updates import CaseUpdate
from services.cases.model.utility import (
    CaseNumber,
    FreezeWindow,
    PlaceWord,
    Zone,
    ZoneArea,
    ZonePolygon,
)
from services.cases.model.utility_rules import UtilityRules

__all__ = [
    "Absence",
    "AwaitedParty",
    "Base",
    "Case",
    "CaseDocument",
    "CaseExtension",
    "CaseHistory",
    "CaseMessage",
    "CaseNumber",
    "CaseParty",
    "CaseRule",
    "CaseSeen",
    "CaseTypeDraft",
    "CaseTypeVersion",
    "CaseUpdate",
    "CatalogueSetting",
    "ClockInterval",
    "DeliveredItem",
    "DisposedCase",
    "DraftChange",
    "Duty",
    "Feed",
    "FeedItem",
    "FirmRequest",
    "FreezeExemption",
    "FreezeReminder",
    "FreezeWindow",
    "HandlingRound",
    "JournalBackfill",
    "JournalBacklog",
    "KnownFirm",
    "KnownPerson",
    "KnownUtility",
    "LegacyImportJob",
    "LegacyValueMapping",
    "Letter",
    "LetterItem",
    "MailAnswer",
    "MapLayer",
    "MapObject",
    "MessageNotice",
    "MessageReading",
    "Opinion",
    "OrderSetup",
    "PendingChange",
    "PlaceWord",
    "PreparedLetter",
    "PreviousFirm",
    "PublishedHandlingTime",
    "QueueLayout",
    "SavedView",
    "StagedCase",
    "Submission",
    "TakeoverAttempt",
    "Unit",
    "UnusedImport",
    "UtilityRules",
    "UtilityText",
    "WorkOrder",
    "Zone",
    "ZoneArea",
    "ZonePolygon",
]
