"""ORM models of the documents service."""

from services.documents.model.access_requests import AccessRequest, RequestedDocument
from services.documents.model.base import Base
from services.documents.model.cases import CaseAccess
from services.documents.model.contents import PagePicture, StoreCheck, StoreFault, VirusCheck
from services.documents.model.documents import Document, Shielding, Upload
from services.documents.model.journal import (
    EntryCorrection,
    JournalCounter,
    PublicJournal,
    RecordSheet,
)
from services.documents.model.letters import Firm, LetterJob, Utility

__all__ = [
    "AccessRequest",
    "Base",
    "CaseAccess",
    "Document",
    "EntryCorrection",
    "Firm",
    "JournalCounter",
    "LetterJob",
    "PagePicture",
    "PublicJournal",
    "RecordSheet",
    "RequestedDocument",
    "Shielding",
    "StoreCheck",
    "StoreFault",
    "Upload",
    "Utility",
    "VirusCheck",
]
