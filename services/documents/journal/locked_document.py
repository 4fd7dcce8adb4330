"""An entry of a journal, and everything that can happen to it."""

from __future__ import annotations

from typing import Any, Literal

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import Actor
from services.chassis.messages.photos import Taken
from services.documents.catalogue import kinds
from services.documents.contract.errors import (
    DocumentNotFound,
    NotAccepted,
    NothingToFollowUp,
    NotShielded,
)
from services.documents.contract.events import (
    DocumentAccepted,
    DocumentEvent,
    DocumentPublished,
    DocumentRejected,
    DocumentShielded,
    DocumentUploaded,
    DocumentWithdrawn,
    JournalAction,
    JournalKept,
    PhotoAccepted,
    PhotoRefused,
    PublicFileInspected,
    ShieldingLifted,
)
from services.documents.contract.folders import is_case, is_incident, is_public_folder
from services.documents.contract.surveys import SurveyReport
from services.documents.contract.types import DocumentView, RejectionReason, Shield
from services.documents.domain.shielding import ends_at
from services.documents.model import Document, Shielding, Upload
from services.documents.store import documents


class LockedDocument:
    """A document, locked until the transaction ends, with the shielding that holds.

    It publishes what happens to it: to everybody who sees it, and of what no firm sees only to
    staff that something happened (`JournalKept`), without title or file name.
    """

    def __init__(self, work: Work, row: Document, shielding: Shielding | None = None) -> None:
        self.work = work
        self.row = row
        self.shielding = shielding

    @classmethod
    def load(cls, work: Work, document_id: str) -> LockedDocument:
        """A document of a case, if the actor may read it. Raises DocumentNotFound."""
        row = documents.find(work.session, work.actor, document_id)
        if not is_case(row.case_id):
            raise DocumentNotFound
        work.session.refresh(row, with_for_update=True)
        return cls(work, row, documents.find_shielding(work.session, row.id))

    @classmethod
    def load_quarantined(cls, work: Work, document_id: str) -> LockedDocument | None:
        """None when it has been inspected already."""
        row = documents.lock_quarantined(work.session, document_id)
        if row is None:
            return None
        return cls(work, row, documents.find_shielding(work.session, row.id))

    @property
    def is_hidden(self) -> bool:
        """Internal or shielded: no firm ever sees it as it is now."""
        return self.row.direction == "internal" or self.shielding is not None

    @property
    def was_sent_to_firm(self) -> bool:
        """A letter or another document that its firm can open now."""
        return self.row.direction == "outgoing" and not self.is_hidden

    def view(self) -> DocumentView:
        """As staff see it; to a firm it has no shielding."""
        return self.row.view(self.shielding)

    def ensure_accepted(self) -> None:
        """Raises NotAccepted while it is in quarantine, and when it was rejected."""
        if self.row.state != "accepted":
            raise NotAccepted(state=self.row.state)

    def upload(self, shield: Shield | None) -> None:
        """It is new, in quarantine; shielded from the first moment when the utility says so."""
        if shield:
            self._replace_shielding(shield)
            self._emit_to_staff("shielded", basis=shield.basis, reason=shield.reason)
        row = self.row
        self._emit(
            "uploaded",
            DocumentUploaded(
                **self._facts(),
                uploader_id=row.uploader_id,
                unsent=row.sent_at is None,
                size=row.size,
                answers=row.answers,
            ),
        )

    def accept(self, sha256: str, format: str, report: SurveyReport | None = None) -> None:
        """Inspection passed it; its bytes are stored under their hash, with what a survey holds."""
        row = self.row
        row.sha256, row.media_type = sha256, kinds.media_type(format)
        row.pages = None if kinds.has_pages(format) else 0
        if report is not None:
            row.survey = report.survey.model_dump(mode="json")
            row.survey_shapes = [shape.model_dump(mode="json") for shape in report.shapes]
        self._open()
        self._publish(self.work.actor)
        if is_incident(row.case_id):
            self._tell_duty_centre()

    def reject(self, reason: RejectionReason) -> None:
        """Inspection refused it; the entry stays with the reason."""
        row = self.row
        row.state, row.inspected_at, row.reason = "rejected", self.work.now, reason
        rejected = DocumentRejected(
            **self._facts(),
            reason=reason,
            direction="incoming" if row.firm_id else "outgoing",
            uploader_id=row.uploader_id,
        )
        self._emit("rejected", rejected)
        if is_incident(row.case_id):
            refused = PhotoRefused(
                reference=row.case_id, document_id=row.id, by=row.uploader_name, reason=reason
            )
            self.work.emit(refused, utility=row.utility)
        self._tell_publisher(reason)

    def withdraw(self, finding: str) -> None:
        """Nobody opens it any more: what was accepted turned out to hold a virus."""
        row = self.row
        withdrawn = DocumentWithdrawn(
            case_id=row.case_id,
            document_id=row.id,
            finding=finding,
            sent_to_firm=self.was_sent_to_firm,
        )
        self.work.emit(withdrawn, utility=row.utility)
        self.reject("infected")

    def give_back(self) -> None:
        """What was withdrawn holds no virus after all."""
        self.row.reason = None
        self._open()

    def _open(self) -> None:
        """It may be read from now on."""
        row = self.row
        row.state, row.inspected_at = "accepted", self.work.now
        accepted = DocumentAccepted(
            **self._facts(), media_type=row.media_type or "", size=row.size, sha256=row.sha256 or ""
        )
        self._emit("accepted", accepted)
        self._tell_publisher(None)

    def shield(self, shield: Shield, *, along: bool = False) -> None:
        """Hide it from firms, perhaps along with a document it names.

        A shielding that held is closed and stays as history.
        """
        was_hidden = self.is_hidden
        self._replace_shielding(shield, along=along)
        if was_hidden:
            self._emit_to_staff("shielded", basis=shield.basis, reason=shield.reason)
            return
        shielded = DocumentShielded(
            **self._facts(),
            revision=self.row.shielding_revision,
            media_type=self.row.media_type,
            basis=shield.basis,
            reason=shield.reason,
        )
        self.work.emit(shielded, utility=self.row.utility)

    def lift_shielding(self, why: Literal["lifted", "ended"], by: Actor, reason: str = "") -> None:
        """Show it to its firms again; an internal document stays internal. Raises NotShielded."""
        if self.shielding is None:
            raise NotShielded
        basis = self.shielding.basis
        self._close_shielding(by, reason or why)
        self.row.shielding_revision += 1
        if self.is_hidden:
            self._emit_to_staff(why, by=by, basis=basis, reason=reason)
            return
        lifted = ShieldingLifted(
            **self._facts(),
            revision=self.row.shielding_revision,
            media_type=self.row.media_type,
            why=why,
            reason=reason,
        )
        self.work.emit(lifted, utility=self.row.utility, by=by)
        self._publish(by)

    def settle_follow_up(self) -> None:
        """An internal document has been followed up. Raises NothingToFollowUp."""
        if self.row.journal_type != "N" or self.row.followed_up_at is not None:
            raise NothingToFollowUp
        self.row.followed_up_at = self.work.now
        self.row.followed_up_by = self.work.actor.name
        self._emit_to_staff("followed_up")

    def _replace_shielding(self, shield: Shield, *, along: bool = False) -> None:
        work = self.work
        self._close_shielding(work.actor, "changed")
        self.shielding = Shielding(
            id=new_id(),
            utility=self.row.utility,
            document_id=self.row.id,
            basis=shield.basis,
            reason=shield.reason,
            public_title=shield.public_title,
            ends_on=shield.ends_on,
            ends_at=ends_at(shield.ends_on),
            along=along,
            shielded_at=work.now,
            shielded_by_id=work.actor.user_id,
            shielded_by_name=work.actor.name,
        )
        work.session.add(self.shielding)
        self.row.shielding_revision += 1

    def _close_shielding(self, by: Actor, because: str) -> None:
        if self.shielding is None:
            return
        self.shielding.lifted_at = self.work.now
        self.shielding.lifted_by_id, self.shielding.lifted_by_name = by.user_id, by.name
        self.shielding.lifted_because = because
        self.shielding = None
        self.work.session.flush()  # before another takes its place: only one may hold

    def _publish(self, by: Actor) -> None:
        """Tell firms, once, of what the utility put on the case, when they can read it."""
        if self.row.publication != "waiting" or self.row.state != "accepted" or self.is_hidden:
            return
        self.row.publication = "told"
        self.work.emit(DocumentPublished(**self._facts()), utility=self.row.utility, by=by)

    def _tell_duty_centre(self) -> None:
        """It enters the photo in the incident's log, which is where it is seen."""
        row = self.row
        upload = self.work.session.get_one(Upload, row.upload_id)
        photo = PhotoAccepted(
            reference=row.case_id,
            document_id=row.id,
            by=row.uploader_name,
            taken=Taken.model_validate(upload.taken),
        )
        self.work.emit(photo, utility=row.utility)

    def _tell_publisher(self, reason: RejectionReason | None) -> None:
        """A page that shows the file must know whether readers may have it."""
        row = self.row
        if is_public_folder(row.case_id):
            inspected = PublicFileInspected(
                document_id=row.id, filename=row.filename, size=row.size, reason=reason
            )
            self.work.emit(inspected, utility=row.utility)

    def _facts(self) -> dict[str, Any]:
        row = self.row
        return {
            "case_id": row.case_id,
            "document_id": row.id,
            "filename": row.filename,
            "kind": row.kind,
        }

    def _emit(self, action: JournalAction, event: DocumentEvent) -> None:
        if self.is_hidden:
            self._emit_to_staff(action)
        else:
            self.work.emit(event, utility=self.row.utility)

    def _emit_to_staff(
        self, action: JournalAction, *, by: Actor | None = None, basis: str = "", reason: str = ""
    ) -> None:
        event = JournalKept(
            case_id=self.row.case_id,
            document_id=self.row.id,
            journal_type=self.row.journal_type,
            what=action,
            basis=basis,
            reason=reason,
        )
        self.work.emit(event, utility=self.row.utility, by=by)


def record_read(work: Work, row: Document) -> None:
    """Who read what it holds, and when, stands in the case's trail of reads; not of what is there
    for everybody.
    """
    if is_public_folder(row.case_id):
        return
    work.record(
        "document_read",
        chain=f"reads:{row.case_id}",
        utility=row.utility,
        facts={"case_id": row.case_id, "document_id": row.id},
    )
