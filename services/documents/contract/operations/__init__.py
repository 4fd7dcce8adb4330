"""RPC requests accepted by the documents service."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar, Literal

from pydantic import Field

from services.chassis.messages import (
    PUBLIC,
    Command,
    Confirmable,
    Edit,
    Lines,
    MovingList,
    OneLine,
    Query,
    firm,
    staff,
)
from services.chassis.messages.housekeeping import (
    CanaryRequest,
    ListParkedRequest,
    ReplayParkedRequest,
)
from services.chassis.messages.own_data import ExportMineRequest
from services.chassis.messages.photos import Taken
from services.chassis.messages.trail import ListActivityRequest, ListTrailRequest
from services.chassis.norway import Day
from services.documents.contract.journals import JournalPage, JournalView
from services.documents.contract.manual import PictureName, PrintedManual, PrintedPart
from services.documents.contract.pages import MOST_PAGES, OpenedPage, PageSize
from services.documents.contract.redaction import Redaction, RedactionMatches
from services.documents.contract.roles import SHIELDING_ROLES
from services.documents.contract.stored_files import StoredFiles
from services.documents.contract.surveys import SurveyCase, SurveyMap, SurveyView
from services.documents.contract.types import (
    BoundFiles,
    CaseFiles,
    DocumentList,
    DocumentView,
    Entry,
    FirmDecision,
    LegalBases,
    LetterPreview,
    LetterText,
    OpenDocument,
    PublicFileKind,
    Shield,
    UploadView,
)

Sha256 = str


class Canary(CanaryRequest):
    """Check that the documents service consumes and handles requests."""


class ListParked(ListParkedRequest):
    """List the events that the documents service failed to handle and parked."""


class ReplayParked(ReplayParkedRequest):
    """Retry one parked event."""


class StartUpload(Command[UploadView], Confirmable):
    """Start a multipart upload to a case.

    The file becomes part of the case when the form, reply or message that includes it is submitted,
    or on completion if `entry` is given. Raises CaseUnknown, FileEmpty, FileTooLarge,
    FileTypeNotAllowed.
    """

    access = firm(scope="documents:write") | staff()
    cannot_conflict = "It only adds something."

    case_id: str
    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    kind: str = Field(max_length=40)
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")
    answers: str | None = Field(default=None, max_length=100)
    """The id of the requested correction (deficiency), or the name of the case form, that the file
    is attached to.

    Used to restore the attachments when an unfinished form is reopened.
    """
    entry: Entry | None = None
    """The journal entry to create for the file. Staff only."""
    survey_case: SurveyCase | None = None
    """The case details that a survey file is validated against. Set by the gateway."""


class GetUpload(Query[UploadView]):
    """Get an upload's received parts, so that it can be resumed."""

    access = firm(scope="documents:write") | staff()

    upload_id: str


class CompleteUpload(Command[DocumentView]):
    """Complete an upload and quarantine the file for inspection. Raises PartsMissing."""

    access = PUBLIC | firm(scope="documents:write") | staff()
    already_done = "The upload is already complete, and the reply returns its document."

    upload_id: str
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")


class ListDocuments(Query[DocumentList]):
    """List a case's journal. Firms do not see internal or shielded entries. Raises CaseUnknown."""

    access = firm(scope="documents:read") | staff(scope="documents:read")

    case_id: str


class ListJournal(MovingList, Query[JournalPage]):
    """List journal entries across the utility's cases. For staff with access to cases."""

    access = staff(
        "caseworker",
        "approver",
        "zone_operator",
        "duty_officer",
        "archivist",
        "administrator",
        "auditor",
    )

    view: JournalView = "today"
    since: Day | None = None
    """The first day of the `period` view, or None for no lower bound."""
    until: Day | None = None
    """The last day of the `period` view, or None for no upper bound."""
    q: Annotated[str, Field(max_length=100), OneLine] = ""
    """Words, a case or document number, or a running number such as `815/2026`.

    Use the `period` view without bounds to search the whole journal.
    """
    limit: int = Field(default=50, ge=1, le=100)


class ListFirmLetters(Query[DocumentList]):
    """List the letters with the utility's decisions about a firm, newest first.

    The firm's own users can omit `firm_id`; firm registrars must give it. Other callers get an
    empty list.
    """

    access = firm(scope="firm:read") | staff()

    firm_id: str = ""


class GetDocument(Query[DocumentView]):
    """Get a document's metadata and inspection state."""

    access = firm(scope="documents:read") | staff(scope="documents:read")

    document_id: str


class OpenContent(Query[OpenDocument]):
    """Get an accepted file's storage key and record the read in the audit log.

    Raises NotAccepted.
    """

    access = PUBLIC | firm(scope="documents:read") | staff(scope="documents:read")

    document_id: str


class OpenCaseFiles(Query[CaseFiles]):
    """Get the storage keys of a case's accepted documents and record each read in the audit log.

    Receipts that have no PDF yet are rendered first. Raises CaseUnknown.
    """

    access = firm(scope="documents:read") | staff()
    seconds: ClassVar[float] = 30.0

    case_id: str
    for_appeal: bool = False
    """Bundle for the appeal body: the cover letter comes first and internal documents are
    omitted.
    """
    without_shielded: bool = False
    """Leave shielded documents out, and list them with their legal basis."""


class BindCaseFiles(Query[BoundFiles]):
    """Merge a case's documents into one PDF with a table of contents.

    Each read is recorded in the audit log. Raises CaseUnknown, Busy, TooMuchForOnePdf.
    """

    access = firm(scope="documents:read") | staff()
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    case_id: str
    for_appeal: bool = False
    without_shielded: bool = False
    """`for_appeal` and `without_shielded` have the same meaning as in `OpenCaseFiles`."""
    names: dict[str, str] = Field(default={}, max_length=1000)
    """Document titles in the reader's language, keyed by document id."""


class OpenPage(Query[OpenedPage]):
    """Get the storage key of a page's preview image, if it has been rendered.

    Requires read access to the document. Every size but the thumbnail is recorded as a read in the
    audit log. Raises DocumentNotFound, NotAccepted.
    """

    access = PUBLIC | firm(scope="documents:read") | staff()

    document_id: str
    page: int = Field(default=1, ge=1, le=MOST_PAGES)
    size: PageSize = "page"


class DrawPage(OpenPage):
    """Like `OpenPage`, but render the page now if it is not cached. Also raises Busy."""

    access = PUBLIC | firm(scope="documents:read") | staff()
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0


class PreviewFirmLetter(Query[LetterPreview]):
    """Preview the letter for a decision about a firm, in the firm's language, without storing it.

    For firm registrars. Raises Busy.
    """

    access = staff("firm_registrar")
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    firm_id: str
    name: str
    orgnr: str
    decision: FirmDecision
    words: Annotated[str, Field(max_length=2000), Lines] = ""
    """The reason for the decision, or a note to the firm."""


class PreviewLetter(Query[LetterPreview]):
    """Preview the letter that a case event would produce, in the firm's language, without storing
    it.

    Raises CaseUnknown, Busy.
    """

    access = staff()
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    case_id: str
    event: str
    """The event's type name, as published by the cases service."""
    facts: dict[str, Any]
    """The event's payload."""


class PreviewLetterText(Query[LetterText]):
    """Preview the same letter as `PreviewLetter`, as text for a web page. Raises CaseUnknown."""

    access = staff()

    case_id: str
    event: str
    """The event's type name, as published by the cases service."""
    facts: dict[str, Any]
    """The event's payload."""


class PrintManual(Query[PrintedManual]):
    """Render the chapters supplied by the gateway as a PDF user manual. Raises Busy."""

    access = PUBLIC
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    language: Literal["nb", "nn", "en"]
    title: str
    sender: str
    """The utility's name."""
    home: str
    """The portal's base URL, used for links in the manual."""
    parts: list[PrintedPart]
    pictures: dict[PictureName, str] = {}
    """The base64-encoded images that the chapters refer to, keyed by name."""


class CheckSurvey(Query[SurveyView]):
    """Validate a survey file without storing it. Raises FileTypeNotAllowed, FileEmpty, Busy."""

    access = firm(scope="documents:read")
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    filename: str = Field(min_length=1, max_length=200)
    content: str
    """The base64-encoded file, at most `MOST_SURVEY_BYTES` before encoding."""
    case: SurveyCase | None = None


class GetSurveyMap(Query[SurveyMap]):
    """Get a survey's points and lines. Raises DocumentNotFound, NotAccepted, NotASurvey."""

    access = firm(scope="documents:read") | staff(scope="documents:read")

    document_id: str


class StartFirmUpload(Command[UploadView]):
    """Start uploading proof of a firm's qualifications. For the firm's administrator.

    The file is completed and inspected like any upload. Raises FileEmpty, FileTooLarge,
    FileTypeNotAllowed.
    """

    access = firm("firm_admin")

    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")


class StartPhoto(Command[UploadView]):
    """Start uploading an incident photo or a screenshot for a problem report.

    Only the duty centre sees incident photos, and only administrators see screenshots. The caller
    is a duty officer or the reporter, who needs no login because the gateway has verified that the
    report is theirs. The file is completed and inspected like any upload. Raises RoleMissing,
    CaseUnknown, FileEmpty, FileTooLarge, FileTypeNotAllowed, EnoughPhotos.
    """

    access = PUBLIC
    cannot_conflict = "It only adds something."

    reference: str = Field(pattern=r"^[AF]-[0-9A-Z]{6}$")
    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    taken: Taken = Taken()
    utility: str = ""
    """The utility that an anonymous reporter reported to. Ignored for staff, whose own is used."""
    source: str = Field(default="", max_length=40)
    """A keyed hash of the anonymous reporter's network, used for rate limiting."""


class StartPublicFile(Command[UploadView]):
    """Start uploading an image or attachment for a page that the utility publishes. For editors.

    The file is inspected like any upload, and is public while its page is. Raises FileEmpty,
    FileTooLarge, FileTypeNotAllowed.
    """

    access = staff("editor")

    kind: PublicFileKind
    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")


class ListLegalBases(Query[LegalBases]):
    """List the legal bases for shielding a document."""

    access = staff()


class ShieldDocument(Edit[DocumentView], Shield, Confirmable):
    """Shield a document on a legal basis, or replace its shielding.

    `seen` is `shielding.version`. Raises DocumentNotFound, NotAccepted, Overtaken, and
    InvalidRequest for an unknown basis or an end date in the past.
    """

    access = staff(*SHIELDING_ROLES)

    document_id: str
    letters: list[str] | None = Field(default=None, max_length=100)
    """Which of the letters that mention the file (`DocumentView.named_in`) to hide with it.

    None hides them all. They become visible again with the file.
    """


class LiftShielding(Edit[DocumentView]):
    """Make a shielded document visible again.

    `seen` is `shielding.version`. Raises DocumentNotFound, NotAccepted, NotShielded, Overtaken.
    """

    access = staff(*SHIELDING_ROLES)

    document_id: str
    reason: Annotated[str, Field(min_length=3, max_length=1000), Lines]


class FindRedactionMatches(Query[RedactionMatches], Redaction):
    """List every match that a redaction would remove, and the pages that it cannot search.

    A phrase that does not occur has the count 0. Raises InvalidRequest for over 5,000 matches.
    """

    access = staff(*SHIELDING_ROLES)
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0


class PreviewRedaction(Query[BoundFiles], Redaction):
    """Return the PDF that `RedactDocument` would add, without adding it."""

    access = staff(*SHIELDING_ROLES)
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0


class RedactDocument(Command[DocumentView], Redaction, Confirmable):
    """Add a redacted copy of a shielded PDF, which replaces it once it is inspected.

    Raises DocumentNotFound, NotAccepted, NotShielded, NotRedactable, Busy, and InvalidRequest if
    nothing is to be removed, a phrase does not occur or a page does not exist.
    """

    access = staff(*SHIELDING_ROLES)
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    title: Annotated[str, Field(min_length=3, max_length=190), OneLine]
    """The title and file name that firms see."""


class SettleFollowUp(Command[DocumentView]):
    """Mark an internal document as followed up. Raises DocumentNotFound, NothingToFollowUp."""

    access = staff("caseworker", "approver", "zone_operator", "archivist")

    document_id: str


class GetStoredFiles(Query[StoredFiles]):
    """Get the results of the nightly integrity check of the object store."""

    access = staff("administrator")


class ExportMine(ExportMineRequest):
    """Export the caller's own files and unfinished uploads."""


class ListActivity(ListActivityRequest):
    """List the caller's own audit log entries, newest first."""


class ListTrail(ListTrailRequest):
    """List the documents service's audit log, including reads. For auditors and administrators."""
