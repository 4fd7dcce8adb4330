"""Response and value types of the documents service."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Annotated, Any, Literal

from pydantic import Field

from services.chassis.messages import Lines, Message, OneLine
from services.chassis.norway import Day
from services.documents.contract.surveys import SurveyView

DocumentState = Literal["quarantined", "accepted", "rejected"]
Direction = Literal["incoming", "outgoing", "internal"]
JournalType = Literal["I", "U", "N", "X"]
"""The Noark journal entry type: incoming, outgoing, internal with follow-up, internal without."""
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
"""The type of a public file: pictures are displayed inline, attachments are downloaded."""
LetterKind = Literal[
    "receipt",
    "deficiency",
    "interim",
    "decision",
    "acceptance",
    "statement",
    "closing",
    "advance_notice",
    "repair_order",
    "appeal",
    "firm_decision",
    "completion",
]
RecordKind = Literal["application", "answer", "message", "appeal", "outcome", "order", "internal"]
"""What a generated journal entry records. Outcomes that have a letter are entered as letters."""
CorrectedField = Literal["title", "correspondent", "dated_on"]
ShieldScope = Literal["party", "public"]
"""Who a shielding hides a document from: the case's firms and the public, or only the public."""
Posting = Literal["waiting", "sent", "not_needed"]
"""Whether staff have posted an outgoing entry whose recipient is a person."""
SCAN = "scan"
"""The `answers` of a file that staff upload to register something on the applicant's behalf."""
SHIELDING_WAIT = timedelta(seconds=5)
"""How long the gateway waits for a shielding to come into force before it answers."""
FirmDecision = Literal["approved", "rejected", "suspended", "lifted"]


class UploadView(Message):
    """A multipart upload. The gateway adds a signed URL for each missing part."""

    upload_id: str
    case_id: str
    filename: str
    size: int
    part_size: int
    parts: int
    arrived: list[int]
    """The numbers, from 1, of the parts received in full."""
    expires_at: datetime
    document_id: str | None = None


class Shield(Message):
    """Why a document is shielded, from whom, and until when."""

    basis: str = Field(max_length=40)
    """The code of a legal basis (see `ListLegalBases`), which determines the access restriction."""
    reason: Annotated[str, Field(min_length=3, max_length=1000), Lines]
    ends_on: Day | None = None
    """The last day on which the document is hidden. None hides it until the shielding is lifted."""
    public_title: Annotated[str, Field(max_length=200), OneLine] = ""
    """The title with sensitive words masked (Noark: offentligTittel).

    Used in the public journal and in answers to access requests.
    """
    scope: ShieldScope = "party"
    """With `public`, the case's firms can still open the document and do not see the shielding."""
    public_correspondent: bool = False
    """Whether the public journal may show the sender or recipient."""
    protects: (
        Annotated[
            list[Annotated[str, Field(min_length=2, max_length=200), OneLine]], Field(max_length=50)
        ]
        | None
    ) = None
    """Names and contact details to protect besides the entry's `persons`. None changes nothing."""


class ShieldingView(Shield):
    """A document's active shielding. Visible only to staff."""

    # Less strict than `Shield`, because earlier releases stored values under looser rules.
    reason: str = Field(min_length=3, max_length=1000)
    ends_on: date | None = None
    in_force: bool = True
    """False until the case's pages, its related cases and waiting mail hide what they must."""
    applicant_only: bool = False
    """Whether, with the scope `public`, only one firm sees it: the sender, or the applicant."""
    restriction: str
    ends_at: datetime | None
    shielded_at: datetime
    shielded_by: str
    version: str = ""
    """The value for `seen` when changing or lifting it."""


class LegalBasis(Message):
    """A legal basis for withholding a document."""

    code: str
    restriction: str
    reference: str
    """The citation, such as `fvl. § 18 a`."""
    law: str
    """The act's identifier, such as `LOV-1967-02-10`."""
    title: dict[str, str]
    restriction_title: dict[str, str]


class LegalBases(Message):
    """The selectable legal bases, in display order."""

    items: list[LegalBasis]


class Entry(Message):
    """The journal details of a document that staff add directly to a case."""

    journal_type: JournalType
    """The Noark type. Use `I` (incoming) for a document received on paper or by e-mail."""
    title: Annotated[str, Field(min_length=3, max_length=200), OneLine]
    dated_on: Day | None = None
    """The document's date. Defaults to today."""
    shield: Shield | None = None
    """A shielding that applies from the start."""
    correspondent: Annotated[str, Field(max_length=200), OneLine] = ""
    """The sender or recipient. Defaults to the applicant firm."""
    redacts: str | None = Field(default=None, max_length=100)
    """The id of the shielded document that this is a redacted copy of.

    The copy inherits the original's type and date. Firms see it if the original is hidden from
    them by its shielding.
    """


class NamingLetter(Message):
    """A letter, visible to firms, that mentions a given document."""

    document_id: str
    title: str


class Opening(Message):
    """Whether the applicant firm has opened a decision letter."""

    opened_at: datetime | None
    reminded_at: datetime | None
    """When a second notification was requested, because the letter was unopened after a week."""


class JournalCorrection(Message):
    """A correction of one field of a journal entry."""

    field: CorrectedField
    old: str
    new: str
    reason: str
    at: datetime
    by: str


class DocumentView(Message):
    """A document of a case."""

    document_id: str
    case_id: str
    filename: str
    kind: str
    state: DocumentState
    reason: RejectionReason | None = None
    size: int
    """The size in bytes. 0, with an empty `sha256`, for a PDF that is not rendered yet."""
    sha256: str
    media_type: str | None = None
    direction: Direction
    journal_type: JournalType
    title: str
    dated_on: date
    journal_number: int | None = None
    """Running number within the case, given when the case has been received."""
    journal_year: int | None = None
    journal_sequence: int | None = None
    """Running number in the utility's `journal_year`, given seconds after acceptance."""
    correspondent: str = ""
    """The sender of an incoming entry or the recipient of an outgoing one."""
    record: RecordKind | None = None
    """Set if the PDF is generated from something written in the portal, such as a message."""
    corrections: list[JournalCorrection] = []
    """Earlier values of the entry's fields, oldest first. Set only by `GetDocument`, for staff."""
    version: str = ""
    """The `seen` for a correction. Set by `GetDocument` and `CorrectEntry`, for who may correct."""
    replaced_by: str | None = None
    """The id of the next version, submitted after the utility asked for a correction."""
    shared_with: str | None = None
    """The id of the other case that lists it, as a drawing of an approved revision."""
    redacts: str | None = None
    """The id of the shielded original that this redacted copy replaces for firms.

    They share a journal number.
    """
    letter: LetterKind | None = None
    uploaded_by: str
    created_at: datetime
    sent_at: datetime | None = None
    """When the file was submitted to the case.

    Until then only its author sees it, or the whole firm if the case is a draft.
    """
    answers: str | None = None
    """The deficiency item or form that the file is attached to (`StartUpload.answers`)."""
    inspected_at: datetime | None = None
    followed_up_at: datetime | None = None
    followed_up_by: str = ""
    pages: int | None = None
    """The number of previewable pages: 0 if the file has no preview, None if not yet known."""
    shielding: ShieldingView | None = None
    """The active shielding. Never set for firms."""
    posting: Posting | None = None
    posted_on: date | None = None
    opening: Opening | None = None
    """Set for decision letters, except those that an earlier release issued."""
    named_in: list[NamingLetter] = []
    """Letters that mention the document and would reveal it if it were shielded.

    Set only by `GetDocument`, for callers who may shield it.
    """
    persons: list[str] = []
    """The names and contact details that a shielding of the entry protects. Set like `named_in`."""
    survey: SurveyView | None = None
    """The report on an accepted survey file (SOSI, KOF, GMI, GeoJSON). None for other files."""

    def as_part_of(self, case_id: str) -> DocumentView:
        """Return the view for a case's list. A shared document has no number in that journal."""
        if self.case_id != case_id:
            return self.model_copy(update={"journal_number": None})
        return self.model_copy(update={"shared_with": None}) if self.shared_with else self


class DocumentList(Message):
    """The journal of a case, oldest first."""

    items: list[DocumentView]


class CaseDocuments(DocumentList):
    """The journal of a case, and the case's number in the archive if it has one."""

    archive_number: str = ""


class CaseFile(Message):
    """An accepted document and its object store key. Internal to the gateway."""

    document: DocumentView
    key: str


class OmittedDocument(Message):
    """A shielded document left out of a bundle.

    Its title and the shielding's reason are withheld.
    """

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
    """The storage key and size of a merged PDF. The gateway deletes the object after serving it."""

    key: str
    size: int


class LetterPreview(Message):
    """The PDF preview of an unsent letter. Internal to the gateway."""

    filename: str
    pdf: str
    """The base64-encoded PDF."""


class LetterText(Message):
    """The wording of an unsent letter, without its page layout. Internal to the gateway."""

    language: str
    title: str
    recipient: list[str]
    references: list[list[str]]
    """Pairs of label and value, such as the case number."""
    body: list[dict[str, Any]]
    """Blocks such as headings and paragraphs, distinguished by their `kind`."""
    greeting: list[str]


class OpenDocument(Message):
    """The storage key and metadata of an accepted file. Internal to the gateway."""

    key: str
    filename: str
    media_type: str
    size: int
    sha256: str
