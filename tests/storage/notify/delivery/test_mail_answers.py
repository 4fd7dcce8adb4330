"""E-mail replies are added to their case when sent to the mail's unique reply address."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Sequence
from email.message import EmailMessage

import pytest

from services.cases.contract.events.deficiencies import SupplementAccepted
from services.cases.contract.events.mail_answers import MailAnswerSettled
from services.cases.contract.operations.dialogue import SendMessage
from services.documents.contract.parts import PART_SIZE
from services.notify.delivery import reply_addresses
from services.notify.delivery.inbound import mailbox
from services.notify.delivery.messages.rendering import Mail
from services.notify.settings import MailboxAccount
from tests.storage.notify.case_events import CASE, happened
from tests.storage.notify.driver import NORAS_EMAIL, Driver


@pytest.fixture
def address(known: Driver, monkeypatch: pytest.MonkeyPatch) -> str:
    """The reply address of the mail that Nora received about her case."""
    return mail_with_reply_address(known, monkeypatch).reply_to


def mail_with_reply_address(known: Driver, monkeypatch: pytest.MonkeyPatch) -> Mail:
    account = MailboxAccount(host="imap.vann.example", subaddresses=True)
    monkeypatch.setattr(reply_addresses, "mailbox", lambda: account)
    known.consume(happened(SupplementAccepted, letter=1))
    known.deliver()
    mails = dict(known.post.mails)
    known.post.mails.clear()
    assert mails[NORAS_EMAIL].reply_to
    assert [mail.reply_to for to, mail in mails.items() if to != NORAS_EMAIL] in ([], [""])
    return mails[NORAS_EMAIL]


def answer(
    to: str,
    sender: str = NORAS_EMAIL,
    text: str = "Vi kommer på torsdag.",
    more: Sequence[bytes] = (),
) -> bytes:
    mail = EmailMessage()
    mail["From"], mail["To"] = f"Nora Muffe <{sender}>", to
    mail.set_content(f"{text}\n\n> Hei!\n")
    for number, content in enumerate((b"%PDF", *more)):
        mail.add_attachment(content, "application", "pdf", filename=f"kart{number}.pdf")
    return mail.as_bytes()


def settled(known: Driver, *, taken: bool) -> list[str]:
    """Have the cases service accept or reject the last reply; return the new mails' subjects."""
    reported = known.emitted("mail_answered")[-1]
    facts = {name: reported[name] for name in ("case_id", "answer_id", "delivery_id")}
    known.consume(MailAnswerSettled(taken=taken, **facts))
    known.deliver()
    subjects = [mail.subject for _, mail in known.post.mails]
    known.post.mails.clear()
    return subjects


def test_reply_is_passed_to_the_case_with_its_attachments(known: Driver, address: str) -> None:
    mail = answer(address.upper())
    for _ in range(2):  # handling is idempotent
        mailbox.handle(mail)
    first, again = known.emitted("mail_answered")
    assert first == again
    assert (first["case_id"], first["person_id"]) == (CASE, "nora")
    assert first["text"] == "Vi kommer på torsdag."
    file = known.emitted("file_mailed")[0]
    assert (file["document_id"], b64decode(file["content"])) == (first["document_ids"][0], b"%PDF")
    assert settled(known, taken=True) == ["Svaret ditt er lagt på saken"]
    assert settled(known, taken=False) == ["Svaret ditt ble ikke lest"]


def test_auto_responder_is_answered_only_once(known: Driver, address: str) -> None:
    mailbox.handle(answer(address))
    known.consume(
        MailAnswerSettled(taken=True, case_id=CASE, answer_id="a", delivery_id=delivery(address))
    )
    known.deliver()
    [(about, _)] = known.post.envelopes[-1:]
    known.post.mails.clear()
    echo = EmailMessage()
    echo["From"], echo["In-Reply-To"] = NORAS_EMAIL, f"<{about}@vann.example>"
    echo.set_content("Jeg er på ferie.")
    mailbox.handle(echo.as_bytes())
    known.deliver()
    assert known.post.mails == []


def test_wrong_sender_or_reply_address_reaches_no_case(known: Driver, address: str) -> None:
    name, _, domain = address.partition("@")
    mailbox.handle(answer(address, sender="x@y.example"))
    other = "ba" if name[-2] == "a" else "aa"
    mailbox.handle(answer(f"{name[:-2]}{other}@{domain}"))
    mailbox.handle(answer(f"portal@{domain}"))
    known.later(days=31)
    mailbox.handle(answer(address))
    assert known.emitted("mail_answered") == []


def test_the_stored_original_does_not_reveal_the_reply_address(known: Driver, address: str) -> None:
    """Other parties can download it, and could otherwise write in the sender's name."""
    mail = answer(address.upper())
    mailbox.handle(mail)

    stored = b64decode(known.emitted("file_mailed")[-1]["content"])
    secret = address.partition("@")[0].partition("+")[2].upper().encode()
    assert stored == mail.replace(secret, b"x" * len(secret)) != mail


def test_original_is_the_last_file_and_is_published_in_parts(known: Driver, address: str) -> None:
    mail = answer(address, more=[bytes(PART_SIZE * 3 // 4)])
    mailbox.handle(mail)
    masked = reply_addresses.without_reply_address(mail, delivery(address))
    original = known.emitted("mail_answered")[0]["document_ids"][-1]
    parts = [each for each in known.emitted("file_mailed") if each["document_id"] == original]
    assert [(each["filename"], each["part"], each["size"]) for each in parts] == [
        ("Opprinnelig e-post.eml", number, len(mail)) for number in (1, 2)
    ]
    assert b"".join(b64decode(each["content"]) for each in parts) == masked


def test_inline_reply_is_extracted_from_our_quoted_mail(
    known: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent = mail_with_reply_address(known, monkeypatch)
    heading = f"Fra: VA <{sent.reply_to}><br>Sendt: 3. mars 10:15<br>Emne: {sent.subject}<br>"
    reply = EmailMessage()
    reply["From"], reply["To"] = NORAS_EMAIL, sent.reply_to
    reply.set_content(heading + sent.html.replace("Hei!", "Hei!<p>32 mm\0 PE</p>"), subtype="html")
    mailbox.handle(reply.as_bytes())
    assert [each["text"] for each in known.emitted("mail_answered")] == ["32 mm PE"]


def test_a_reply_with_only_a_file_is_a_message(known: Driver, address: str) -> None:
    mailbox.handle(answer(address, text=""))
    assert [each["text"] for each in known.emitted("mail_answered")] == [
        "(E-posten har ingen tekst.)"
    ]


def test_sender_is_notified_of_content_over_the_message_limits(known: Driver, address: str) -> None:
    mailbox.handle(answer(address, text="x" * 4001, more=[b"", *[b"%PDF"] * 19]))
    [reported] = known.emitted("mail_answered")
    SendMessage(case_id=CASE, text=reported["text"], document_ids=reported["document_ids"])
    assert reported["text"].endswith("står i den opprinnelige e-posten.)")
    names = ("case_id", "answer_id", "delivery_id", "files_left_out", "text_shortened")
    known.consume(MailAnswerSettled(taken=True, **{name: reported[name] for name in names}))
    known.deliver()
    [(_, mail)] = known.post.mails
    assert "– slutten av teksten\n– kart1.pdf\n– kart20.pdf\n" in mail.text


def delivery(address: str) -> str:
    return reply_addresses.delivery_of(address)
