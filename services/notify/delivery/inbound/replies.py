"""Publish a mailed reply for its case: its files, the original mail, and then its text."""

from __future__ import annotations

import hashlib
from base64 import b64encode
from collections.abc import Iterator
from datetime import timedelta

from services.chassis.db.wording import wording_at
from services.chassis.db.work import Work
from services.documents.contract.parts import PART_SIZE, part_count
from services.notify.contract.events.answers import FileMailed, MailAnswered
from services.notify.delivery import links
from services.notify.delivery.inbound.mail_text import MailedFile
from services.notify.delivery.inbound.returned_mail import Answered
from services.notify.delivery.messages.catalogue import word
from services.notify.delivery.messages.rendering import email_of
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.reply_addresses import reply_address, without_reply_address
from services.notify.directory.model import Contact, Utility

ANSWERED_WITHIN = timedelta(days=30)
"""How long the reply address of a mail is valid."""
MAX_TEXT_LENGTH, MAX_FILES = 4000, 19
"""The text and file limits of a case message. The original mail is the twentieth file."""
MAX_NAME_LENGTH = 150


def accepts_replies(work: Work, mail: Delivery) -> bool:
    """Whether a reply to the mail can still become a message on a case."""
    return bool(mail.case_id and mail.person_id) and mail.created_at >= work.now - ANSWERED_WITHIN


def publish(work: Work, mail: Delivery, reply: Answered, original: bytes) -> None:
    """Publish an e-mail reply's files and text as events for the cases service.

    Text and files beyond a case message's limits remain only in the stored original mail.
    """
    answer_id = hashlib.sha256(original).hexdigest()[:32]
    taken = [each for each in reply.files if each.content][:MAX_FILES]
    left_out = [each for each in reply.files if not any(each is file for file in taken)]
    stored = without_reply_address(original, mail.id)
    files = {
        hashlib.sha256(f"{answer_id}.{number}".encode()).hexdigest()[:32]: file
        for number, file in enumerate(
            [*taken, MailedFile(word("reply.original", mail.language), stored)]
        )
    }
    sender = work.session.get(Contact, mail.person_id)
    for document_id, file in files.items():
        for part in _parts(mail, sender.name if sender else "", document_id, file):
            work.emit(part, utility=mail.utility)
    text = _own_text(work, mail, reply) or word("reply.no_text", mail.language)
    ending = f" …\n\n{word('reply.continues', mail.language)}"
    is_long = len(text) > MAX_TEXT_LENGTH
    answered = MailAnswered(
        case_id=mail.case_id or "",
        answer_id=answer_id,
        delivery_id=mail.id,
        person_id=mail.person_id or "",
        text=text[: MAX_TEXT_LENGTH - len(ending)] + ending if is_long else text,
        document_ids=list(files),
        files_left_out=[each.filename[-MAX_NAME_LENGTH:] for each in left_out],
        text_shortened=is_long,
    )
    work.emit(answered, utility=mail.utility)


def _own_text(work: Work, mail: Delivery, reply: Answered) -> str:
    """Render the portal's mail again, to recognise it in the reply."""
    utility = work.session.get(Utility, mail.utility)
    portals = (utility.contractor_url, utility.operator_url) if utility else ("", "")
    values = links.at_utility(mail.values, portals)
    values["utility"] = utility.name if utility else "Entreprenørportalen"
    wording = wording_at(work.session, mail.utility, mail.message, mail.language, mail.created_at)
    try:
        sent = email_of(
            mail.message, mail.language, values, wording, reply_to=reply_address(mail.id)
        )
    except KeyError:  # it held a secret, or a later release has changed the template's values
        return reply.text
    return reply.text_without(f"{sent.subject}\n{sent.text}")


def _parts(mail: Delivery, sender: str, document_id: str, file: MailedFile) -> Iterator[FileMailed]:
    for index in range(part_count(len(file.content))):
        yield FileMailed(
            case_id=mail.case_id or "",
            document_id=document_id,
            sender_id=mail.person_id or "",
            sender_name=sender,
            filename=file.filename,
            content=b64encode(file.content[index * PART_SIZE : (index + 1) * PART_SIZE]).decode(),
            part=index + 1,
            size=len(file.content),
        )
