"""Shapes documents answers with."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Lines, Message, OneLine
from services.chassis.norway import Day
from services.documents.contract.surveys import SurveyView

DocumentState = Literal["quarantined", "accepted", "rejected"]
Direction = Literal["incoming", "outgoing", "internal"]
JournalType = Literal["I", "U", "N", "X"]
"""Noark's: incoming, outgoing, internal with follow-up, internal without."""
DIRECTIONS: dict[JournalType, Direction] = {
    "I": "incoming",
    "U": "outgoing",
    "N": "internal",
    "X": "internal",
}
RejectionReason = Literal[
    "checksum",
    "size",
    "type_not_allowed",
    "type_mismatch",
    "unreadable",
    "encrypted",
    "too_large_image",
    "too_complex",
    "nested",
    "has_programs",
    "infected",
]
PublicFileKind = Literal["picture", "attachment"]
"""Of what the utility publishes: pictures are only seen, attachments are downloaded."""
LetterKind = Literal[
    "receipt",
    "deficiency",
    "interim",
    "decision",
    "statement",
    "closing",
    "appeal",
    "firm_decision",
]


FirmDecision = Literal["approved", "rejected", "suspended", "lifted"]


class UploadView(Message):
    """An upload in parts; the gateway adds a signed URL to each part that has not arrived."""

    upload_id: str
    case_id: str
    filename: str
    size: int
    part_size: int
    parts: int
    arrived: list[int]
    """Numbers (from 1) of the parts that have arrived whole."""
    expires_at: datetime
    document_id: str | None = None


class Shield(Message):
    """Why a document is hidden from firms, and until when."""

    basis: str = Field(max_length=40)
    """The code of a legal basis (`ListLegalBases`); the restriction follows from it."""
    reason: Annotated[str, Field(min_length=3, max_length=1000), Lines]
    ends_on: Day | None = None
    """The last day it is hidden from them; without one until somebody lifts it."""
    public_title: Annotated[str, Field(max_length=200), OneLine] = ""
    """The title with masked words (Noark: offentligTittel), for the public journal alone."""


class ShieldingView(Shield):
    """A shielding that holds; staff alone see it."""

    # As stored: earlier releases had looser rules than `Shield`.
    reason: str = Field(min_length=3, max_length=1000)
    ends_on: date | None = None
    restriction: str
    ends_at: datetime | None
    shielded_at: datetime
    shielded_by: str


class LegalBasis(Message):
    """A ground in law for keeping a document from others."""

    code: str
    restriction: str
    reference: str
    """As it is cited."""
    law: str
    """The act by its number."""
    title: dict[str, str]
    restriction_title: dict[str, str]


class LegalBases(Message):
    """The grounds, in the order they are offered."""

    items: list[LegalBasis]


class Entry(Message):
    """A document the utility puts on a case in its own right."""

    journal_type: JournalType
    """Incoming for what somebody sent on paper or by e-mail."""
    title: Annotated[str, Field(min_length=3, max_length=200), OneLine]
    dated_on: Day | None = None
    """The date on the document; today when it is left out."""
    shield: Shield | None = None
    """Hidden from firms from the first moment."""
    redacts: str | None = Field(default=None, max_length=100)
    """The shielded document of which this is an edition that firms may read; type and date are its.
    """


class NamingLetter(Message):
    """A letter that firms see, and that names a document."""

    document_id: str
    title: str


class DocumentView(Message):
    """A document of a case."""

    document_id: str
    case_id: str
    filename: str
    kind: str
    state: DocumentState
    reason: RejectionReason | None = None
    size: int
    """In bytes; 0, and `sha256` empty, for a receipt whose PDF nobody has opened yet."""
    sha256: str
    media_type: str | None = None
    direction: Direction
    journal_type: JournalType
    title: str
    dated_on: date
    journal_number: int | None = None
    """Running number within the case, given when the case has been received."""
    replaced_by: str | None = None
    """The document that is its next version, sent when the utility asked for a correction."""
    redacts: str | None = None
    """The document it is shown to firms in place of, under that one's number."""
    letter: LetterKind | None = None
    uploaded_by: str
    created_at: datetime
    sent_at: datetime | None = None
    """Since when it belongs to the case; until then only its writer sees it (in a draft, the firm).
    """
    answers: str | None = None
    """What it was chosen for (`StartUpload.answers`)."""
    inspected_at: datetime | None = None
    followed_up_at: datetime | None = None
    followed_up_by: str = ""
    pages: int | None = None
    """How many can be seen as pictures; 0: only downloaded, None: nobody has looked yet."""
    shielding: ShieldingView | None = None
    """Never set for a firm: what is shielded it does not see at all."""
    named_in: list[NamingLetter] = []
    """Letters that would tell firms of it if it were shielded; only in what `GetDocument` answers
    those who may shield it."""
    survey: SurveyView | None = None
    """What an accepted survey file (SOSI, KOF, GMI, GeoJSON) holds; None for other files."""


class DocumentList(Message):
    """The journal of a case, oldest first."""

    items: list[DocumentView]


class CaseFile(Message):
    """An accepted document and where its bytes are; for the gateway, never for a client."""

    document: DocumentView
    key: str


class OmittedDocument(Message):
    """A shielded document that a bundle leaves out; it has neither the title nor the reason."""

    journal_number: int | None
    dated_on: date
    public_title: str = ""
    legal_basis: str
    """The citation, such as `fvl. § 18 a`."""


class CaseFiles(Message):
    """The documents of a case that the caller may read, oldest first."""

    items: list[CaseFile]
    omitted: list[OmittedDocument] = []


class BoundFiles(Message):
    """Where a PDF of several documents is; for the gateway, which removes it when it is sent."""

    key: str
    size: int


class LetterPreview(Message):
    """A letter that has not been sent; for the gateway, never for a client."""

    filename: str
    pdf: str
    """In base64."""


class OpenDocument(Message):
    """Where the bytes of an accepted document are; for the gateway, never for a client."""

    key: str
    filename: str
    media_type: str
    size: int
    sha256: str


OwnType = Literal["U", "N", "X"]
"""Deprecated: the journal types of the utility's own documents. Use `JournalType`."""
