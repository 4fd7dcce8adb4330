"""ORM models of the documents service."""

from services.documents.model.base import Base
from services.documents.model.contents import PagePicture, StoreCheck, StoreFault, VirusCheck
from services.documents.model.documents import CaseAccess, Document, Shielding, Upload
from services.documents.model.letters import Firm, LetterJob, Utility

__all__ = [
    "Base",
    "CaseAccess",
    "Document",
    "Firm",
    "LetterJob",
    "PagePicture",
    "Shielding",
    "StoreCheck",
    "StoreFault",
    "Upload",
    "Utility",
    "VirusCheck",
]
