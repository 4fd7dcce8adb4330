"""What documents can be asked."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar, Literal

from pydantic import Field

from services.chassis.messages import Command, Lines, Query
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
    OpenDocument,
    PublicFileKind,
    Shield,
    UploadView,
)

Sha256 = str


class Canary(CanaryRequest):
    """Prove that documents consumes and works."""


class ListParked(ListParkedRequest):
    """Parked events of documents."""


class ReplayParked(ReplayParkedRequest):
    """Replay one of them."""


class StartUpload(Command[UploadView]):
    """Announce a file. Refuses CaseUnknown, FileEmpty, FileTooLarge, FileTypeNotAllowed.

    It belongs to the case when a form, an answer or a message with it is sent; with an `entry`, as
    soon as it is whole.
    """

    case_id: str
    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    kind: str = Field(max_length=40)
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")
    answers: str | None = Field(default=None, max_length=100)
    """What the file is chosen for: a deficiency item's id, or the name of another form of the case.

    So an unfinished answer has its files again when it is opened anew.
    """
    entry: Entry | None = None
    """How the utility enters it in the journal; staff alone."""
    survey_case: SurveyCase | None = None
    """What a survey file is checked against; the gateway's to say."""


class GetUpload(Query[UploadView]):
    """Which parts have arrived, to resume."""

    upload_id: str


class CompleteUpload(Command[DocumentView]):
    """All parts are there; the file goes to quarantine and inspection. Refuses PartsMissing."""

    upload_id: str
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")


class ListDocuments(Query[DocumentList]):
    """The journal of a case; to firms less internal and shielded entries. Refuses CaseUnknown."""

    case_id: str


class ListJournal(Query[JournalPage]):
    """Entries of the journals of all the utility's cases (staff with an errand in cases)."""

    view: JournalView = "today"
    since: Day | None = None
    """The first day of a `period`; None: from the beginning."""
    until: Day | None = None
    """The last."""
    cursor: str = ""
    limit: int = Field(default=50, ge=1, le=100)


class ListFirmLetters(Query[DocumentList]):
    """What the utility has decided about a firm, as letters, newest first.

    The firm's own people need name nobody; whoever lets firms in names the firm. Empty for others.
    """

    firm_id: str = ""


class GetDocument(Query[DocumentView]):
    """One document's state."""

    document_id: str


class OpenContent(Query[OpenDocument]):
    """Where the bytes are, when accepted; the read is noted. Refuses NotAccepted."""

    document_id: str


class OpenCaseFiles(Query[CaseFiles]):
    """Where the bytes of a case's accepted documents are; each read is noted. Refuses CaseUnknown.

    Receipts nobody has opened yet are typeset for it.
    """

    seconds: ClassVar[float] = 30.0

    case_id: str
    for_appeal: bool = False
    """What the appeal body gets: the letter to it first, and nothing internal."""
    without_shielded: bool = False
    """Leave shielded documents out, and list them with their legal basis."""


class BindCaseFiles(Query[BoundFiles]):
    """All of a case's documents as one PDF with a list of contents; each read is noted.

    Refuses CaseUnknown, Busy, TooMuchForOnePdf.
    """

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    case_id: str
    for_appeal: bool = False
    without_shielded: bool = False
    """Both as in `OpenCaseFiles`."""
    names: dict[str, str] = Field(default={}, max_length=1000)
    """What each document is called in the reader's language, by its id."""


class OpenPage(Query[OpenedPage]):
    """Where a page is as a picture, when it has been drawn. Refuses DocumentNotFound, NotAccepted.

    Whoever may read the document sees its pages; all but the smallest are noted as reads.
    """

    document_id: str
    page: int = Field(default=1, ge=1, le=MOST_PAGES)
    size: PageSize = "page"


class DrawPage(OpenPage):
    """The same, drawn now if nobody has yet. Refuses Busy as well."""

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0


class PreviewFirmLetter(Query[LetterPreview]):
    """The letter that would follow from a decision about a firm, in its language; kept nowhere.

    For those who let firms in. Refuses RoleMissing, Busy.
    """

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    firm_id: str
    name: str
    orgnr: str
    decision: FirmDecision
    words: Annotated[str, Field(max_length=2000), Lines] = ""
    """The reason, or a note."""


class PreviewLetter(Query[LetterPreview]):
    """The letter that would follow from an event of a case, in the firm's language; kept nowhere.

    Refuses CaseUnknown, Busy.
    """

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    case_id: str
    event: str
    """Its type, as cases would tell it."""
    facts: dict[str, Any]
    """What it would say."""


class PrintManual(Query[PrintedManual]):
    """The user manual as one PDF, of chapters that the gateway has put together. Refuses Busy."""

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    language: Literal["nb", "nn", "en"]
    title: str
    sender: str
    """The utility's name."""
    home: str
    """Begins the addresses of the portal's pages."""
    parts: list[PrintedPart]
    pictures: dict[PictureName, str] = {}
    """Those that the texts name, in base64."""


class CheckSurvey(Query[SurveyView]):
    """Read a survey file and keep nothing of it. Refuses FileTypeNotAllowed, FileEmpty, Busy."""

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    filename: str = Field(min_length=1, max_length=200)
    content: str
    """The file in base64, `MOST_SURVEY_BYTES` before that."""
    case: SurveyCase | None = None


class GetSurveyMap(Query[SurveyMap]):
    """The points and lines of a survey. Refuses DocumentNotFound, NotAccepted, NotASurvey."""

    document_id: str


class StartFirmUpload(Command[UploadView]):
    """Announce a file of the firm's own (its administrator): proof of what it can do.

    From there on it goes the way of all files. Refuses FileEmpty, FileTooLarge, FileTypeNotAllowed.
    """

    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")


class StartPhoto(Command[UploadView]):
    """Announce a photo of an incident, which only the duty centre sees, or a picture of what does
    not work in the portal, which only administrators see.

    A member of the duty centre adds their own; whoever made the report needs no login, as the
    gateway has checked that it is theirs. From there on it goes the way of all files.
    Refuses RoleMissing, CaseUnknown, FileEmpty, FileTooLarge, FileTypeNotAllowed, EnoughPhotos.
    """

    reference: str = Field(pattern=r"^[AF]-[0-9A-Z]{6}$")
    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    taken: Taken = Taken()
    utility: str = ""
    """To whom a stranger reported it; staff act at their own."""
    source: str = Field(default="", max_length=40)
    """A keyed hash of the network their report came from."""


class StartPublicFile(Command[UploadView]):
    """Announce a picture or an attachment of something the utility publishes (editor).

    From there on it goes the way of all files; anybody may read it while its page is public.
    Refuses RoleMissing, FileEmpty, FileTooLarge, FileTypeNotAllowed.
    """

    kind: PublicFileKind
    filename: str = Field(min_length=1, max_length=200)
    size: int = Field(ge=0)
    sha256: str | None = Field(default=None, pattern="^[0-9a-f]{64}$")


class ListLegalBases(Query[LegalBases]):
    """The grounds a document may be shielded on."""


class ShieldDocument(Command[DocumentView], Shield):
    """Hide a document from firms, on a ground in law; a second time changes ground and end.

    Refuses DocumentNotFound, NotAccepted, and InvalidRequest for a basis that is not on the list
    or a last day that has passed.
    """

    document_id: str
    letters: list[str] | None = Field(default=None, max_length=100)
    """Of the letters that name the file (`DocumentView.named_in`), those hidden along with it; None
    hides them all. They are shown again with it."""
    sure: bool = False
    """It is meant, though the document was sent to the firm, which cannot open it any more."""
    with_letters: bool | None = Field(
        default=None,
        description="Deprecated: use `letters` and `sure`. False hides no letter, and either "
        "value implies `sure`, which did not exist when this field was current.",
        json_schema_extra={"deprecated": True},
    )


class LiftShielding(Command[DocumentView]):
    """Show a shielded document again. Refuses DocumentNotFound, NotAccepted, NotShielded."""

    document_id: str
    reason: Annotated[str, Field(min_length=3, max_length=1000), Lines]


class SettleFollowUp(Command[DocumentView]):
    """An internal document has been followed up. Refuses DocumentNotFound, NothingToFollowUp."""

    document_id: str


class GetStoredFiles(Query[StoredFiles]):
    """What the nightly comparison of store and journal has found. Refuses RoleMissing."""


class ExportMine(ExportMineRequest):
    """What oneself has sent: files, and uploads that never became one."""


class ListActivity(ListActivityRequest):
    """What oneself has done, newest first."""


class ListDeeds(ListActivityRequest):
    """Deprecated name of `ListActivity`."""


class ListTrail(ListTrailRequest):
    """Documents' own trail, reads included (auditor, administrator)."""
