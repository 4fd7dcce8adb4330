"""Previews of letters that have not been sent."""

from __future__ import annotations

import base64

from services.cases.contract.types.parties import FirmRef
from services.chassis.db.wording import wording_at
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.offload import outside
from services.documents.contract.operations import (
    PreviewFirmLetter,
    PreviewLetter,
    PreviewLetterText,
)
from services.documents.contract.types import LetterPreview, LetterText
from services.documents.letters.case_letters import EVENTS, letter_of
from services.documents.letters.content import LetterContent, firm_decision
from services.documents.letters.letter import Letter, compose, marked_as_preview
from services.documents.letters.typesetting import typeset
from services.documents.store import cases, documents, letters


def preview_letter(request: PreviewLetter, work: Work) -> LetterPreview:
    """Render a case letter as the firm would receive it, marked "not sent" in the footer.

    Raises CaseUnknown, and InvalidRequest for an event that triggers no letter.
    """
    return _as_pdf(_case_letter(request, work))


def preview_letter_text(request: PreviewLetterText, work: Work) -> LetterText:
    sheet = _case_letter(request, work).sheet
    return LetterText.model_validate({name: sheet[name] for name in LetterText.model_fields})


def preview_firm_letter(request: PreviewFirmLetter, work: Work) -> LetterPreview:
    firm = FirmRef(firm_id=request.firm_id, name=request.name, orgnr=request.orgnr)
    content = firm_decision(
        firm, request.decision, request.words, signed_by=work.actor.name, dated=work.now
    )
    return _as_pdf(_compose(work, content, request.firm_id))


def _case_letter(request: PreviewLetter | PreviewLetterText, work: Work) -> Letter:
    case = cases.read(work, request.case_id)
    if request.event not in EVENTS:
        raise InvalidRequest(errors=[FieldError(field="event", code="no_letter")])
    event = EVENTS[request.event].model_validate(request.facts)
    files = documents.list_numbers(work.session, request.case_id)
    content = letter_of(event, work.now, case.contact, files)
    return _compose(work, content, case.firm_id)


def _compose(work: Work, content: LetterContent, firm_id: str) -> Letter:
    language, sender = letters.language_and_sender(work.session, firm_id, work.actor.utility)
    language = content.language or language
    wording = wording_at(work.session, work.actor.utility, content.kind, language, work.now)
    letterhead = letters.letterhead_of(work.session, work.actor.utility)
    return compose(content, language, sender, wording, letterhead)


def _as_pdf(letter: Letter) -> LetterPreview:
    pdf = outside(typeset, marked_as_preview(letter.sheet))
    return LetterPreview(filename=letter.filename, pdf=base64.b64encode(pdf).decode())
