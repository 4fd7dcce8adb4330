"""An answer to a mail goes to its case, when it comes to the address that only that mail had."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Sequence
from email.message import EmailMessage

import pytest

from services.cases.contract.events.deficiencies import SupplementAccepted
from services.cases.contract.events.mail_answers import MailAnswerSettled
from services.notify import reply_addresses, returned
from services.notify.settings import MailboxAccount
from tests.storage.notify.case_events import CASE, happened
from tests.storage.notify.desk import NORAS_EMAIL, Desk


@pytest.fixture
def address(known: Desk, monkeypatch: pytest.MonkeyPatch) -> str:
    """Where Nora answers the mail she has had about her case."""
    account = MailboxAccount(host="imap.vann.example", subaddresses=True)
    monkeypatch.setattr(reply_addresses, "mailbox", lambda: account)
    known.hear(happened(SupplementAccepted, letter=1))
    known.deliver()
    mails = dict(known.post.mails)
    known.post.mails.clear()
    assert mails[NORAS_EMAIL].reply_to
    assert [mail.reply_to for to, mail in mails.items() if to != NORAS_EMAIL] in ([], [""])
    return mails[NORAS_EMAIL].reply_to


def answer(
    to: str,
    sender: str = NORAS_EMAIL,
    text: str = "Vi kommer på torsdag.",
    more: Sequence[bytes] = (),
) -> bytes:
    mail = EmailMessage()
    mail["From"], mail["To"] = f"Nora Muffe <{sender}>", to
    mail.set_content(f"{text}\n\n> Hei!\n")
    for content in (b"%PDF", *more):
        mail.add_attachment(content, maintype="application", subtype="pdf", filename="kart.pdf")
    return mail.as_bytes()


def settled(known: Desk, *, taken: bool) -> list[str]:
    """Cases has said what became of the last answer; the subjects of the mails that follow."""
    told = known.emitted("mail_answered")[-1]
    facts = {name: told[name] for name in ("case_id", "answer_id", "delivery_id")}
    known.hear(MailAnswerSettled(taken=taken, **facts))
    known.deliver()
    subjects = [mail.subject for _, mail in known.post.mails]
    known.post.mails.clear()
    return subjects


def test_an_answer_is_handed_to_the_case_with_its_files(known: Desk, address: str) -> None:
    mail = answer(address.upper())
    for _ in range(2):  # read twice, it is the same
        returned.handle(mail)
    first, again = known.emitted("mail_answered")
    assert first == again
    assert (first["case_id"], first["person_id"]) == (CASE, "nora")
    assert first["text"] == "Vi kommer på torsdag."
    file = known.emitted("file_mailed")[0]
    assert (file["document_id"], b64decode(file["content"])) == (first["document_ids"][0], b"%PDF")
    assert settled(known, taken=True) == ["Svaret ditt er lagt på saken"]
    assert settled(known, taken=False) == ["Svaret ditt ble ikke lest"]


def test_a_machine_that_answers_everything_is_answered_once(known: Desk, address: str) -> None:
    returned.handle(answer(address))
    known.hear(
        MailAnswerSettled(taken=True, case_id=CASE, answer_id="a", delivery_id=delivery(address))
    )
    known.deliver()
    [(about, _)] = known.post.envelopes[-1:]
    known.post.mails.clear()
    echo = EmailMessage()
    echo["From"], echo["In-Reply-To"] = NORAS_EMAIL, f"<{about}@vann.example>"
    echo.set_content("Jeg er på ferie.")
    returned.handle(echo.as_bytes())
    known.deliver()
    assert known.post.mails == []


def test_what_proves_nothing_reaches_no_case(known: Desk, address: str) -> None:
    name, _, domain = address.partition("@")
    returned.handle(answer(address, sender="x@y.example"))
    other = "ba" if name[-2] == "a" else "aa"
    returned.handle(answer(f"{name[:-2]}{other}@{domain}"))
    returned.handle(answer(f"portal@{domain}"))
    returned.handle(answer(address, text="x" * 4001))
    for contents in ([b""], [b"%PDF"] * 5):
        returned.handle(answer(address, more=contents))
    known.later(days=31)
    returned.handle(answer(address))
    assert known.emitted("mail_answered") == []


def test_who_wrote_more_than_a_case_takes_is_told_that_it_was_not_read(
    known: Desk, address: str
) -> None:
    returned.handle(answer(address, text="x" * 4001))
    known.deliver()
    assert [mail.subject for _, mail in known.post.mails] == ["Svaret ditt ble ikke lest"]


def delivery(address: str) -> str:
    return reply_addresses.delivery_of(address)
