"""Creating and saving a draft case; every save is recorded so that it can be undone."""

from __future__ import annotations

from typing import Any, Self

from services.cases.case.locked import LockedCase
from services.cases.case.postal_address import ask_about_postcode
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.registered_answers import with_answers, with_client
from services.cases.contract.events.life import CaseCreated
from services.cases.contract.types.drafts import Origin
from services.cases.contract.types.parties import NO_FIRM, ClientView, FirmRef, PersonRef
from services.cases.model import Case
from services.cases.store import drafts
from services.chassis.db.work import Work
from services.chassis.ids import new_id


class LockedDraft(LockedCase):
    """A draft locked until the transaction ends."""

    @classmethod
    def load_for(cls, work: Work, case_id: str, action: str) -> Self:
        """Lock a draft for an action by its firm.

        Raises CaseNotFound, NotYourPart, RoleMissing, or ActionNotOpen if it is already submitted.
        """
        draft = cls.load(work, case_id)
        draft.ensure_applicant()
        draft.ensure_own_draft(action)
        return draft

    @classmethod
    def begin(
        cls,
        work: Work,
        case_type: CaseType,
        firm: FirmRef,
        *,
        contact: PersonRef | None = None,
        title: str = "",
        form: dict[str, Any] | None = None,
        unfinished: dict[str, Any] | None = None,
        origin: Origin | None = None,
        continues: str | None = None,
        addressee: ClientView | None = None,
    ) -> Self:
        """Create a draft with its first history entry."""
        row = Case(
            id=new_id(),
            utility=work.actor.utility,
            title=title,
            status="draft",
            waiting_on="firm",
            moves=0,
            version=0,
            firm=firm,
            contact=contact,
            caseworker=None,
            parties={},
            previous_firms=[],
            earlier_decisions=[],
            continues=continues,
            addressee=addressee,
            place="",
            property_text="",
            origin=origin or Origin(),
            created_at=work.now,
            updated_at=work.now,
        )
        draft = cls(work, row)
        draft.set_type(case_type)
        draft.set_form(form or {}, unfinished)
        work.session.add(row)
        draft.note("create", {})
        draft.emit(CaseCreated)
        return draft

    @classmethod
    def begin_for_person(
        cls, work: Work, case_type: CaseType, name: str, address: str, values: dict[str, Any]
    ) -> Self:
        """Create a person's case with the answers that staff typed. Raises InvalidForm."""
        ask_about_postcode(work, address)
        person = ClientView(kind="person", name=name, address=address)
        form = with_answers(case_type, {}, with_client(case_type, person, values))
        return cls.begin(work, case_type, NO_FIRM, form=form, addressee=person)

    def set_type(self, case_type: CaseType) -> None:
        """Pin the draft to a case type version."""
        definition, row = case_type.definition, self.row
        row.type, row.type_version = definition.code, definition.version
        row.type_title, row.type_text = definition.title, " ".join(definition.title.values())
        row.case_class, row.lifecycle = definition.class_, definition.lifecycle
        row.role_fields = dict(case_type.roles.renamed)
        self.type, self.newer_type = case_type, None

    def save(self, written: dict[str, Any], *, page: str = "") -> None:
        """Save `written` as the draft's next version; `page` identifies the browser page.

        Raises InvalidForm for unknown fields and for values that the form cannot produce.
        """
        row, before = self.row, self.row.draft_values
        answers, unfinished = self.type.read_draft(written)
        answered = {name: value for name, value in answers.items() if value is not None}
        self.set_form(answered, unfinished)
        row.version += 1
        row.updated_at = row.edited_at = self.work.now
        row.edited_by_id, row.edited_by_name = self.actor.user_id, self.actor.name
        row.reminded_at = None
        drafts.add_change(self.work, row, before, page)
