"""Replies written in the sandbox can be fetched from the portal's mailbox over IMAP."""

import imaplib
import smtplib
from collections.abc import Iterator
from email import message_from_bytes, policy

import pytest

from deploy.sandbox.settings import Inbox

from .outside import Sandbox

NORA = "nora@muffe.example"
SENT = (
    b"From: VA <portal@vann.example>\r\nReply-To: portal+abc@vann.example\r\n"
    b"Message-ID: <1@vann.example>\r\nSubject: Sak\r\n\r\nHei!\r\n"
)
ADDRESSED = (
    b"From: nora@muffe.example\r\nTo: portal+abc@vann.example\r\nIn-Reply-To: <1@vann.example>\r\n"
)


@pytest.fixture
def sandbox() -> Iterator[Sandbox]:
    running = Sandbox(inbox=Inbox(port=0, user="portal", password='pass "word"'))
    with smtplib.SMTP("127.0.0.1", running.smtp_port, timeout=5) as server:
        server.sendmail("portal@vann.example", [NORA], SENT)
    yield running
    running.close()


def connect(sandbox: Sandbox) -> imaplib.IMAP4:
    assert sandbox.ports is not None
    return imaplib.IMAP4("127.0.0.1", sandbox.ports.imap_port or 0, timeout=5)


def fetched(sandbox: Sandbox) -> list[bytes]:
    with connect(sandbox) as server:
        server.login("portal", 'pass "word"')
        server.select()
        return [each[1] for each in server.fetch("1:*", "(BODY[])")[1] if isinstance(each, tuple)]


def test_a_written_reply_quotes_the_mail_and_carries_its_files(sandbox: Sandbox) -> None:
    page = f"/post/{NORA}/{sandbox.messages(NORA)[0]['id']}"
    empty = sandbox.http.post(f"{page}/svar", data={"tekst": " "}, follow_redirects=True)
    assert "Skriv noe" in empty.text
    sandbox.http.post(f"{page}/svar", data={"tekst": "Ja"}, files={"vedlegg": ("rør.pdf", b"%PDF")})
    [content] = fetched(sandbox)
    text, file = message_from_bytes(content, policy=policy.default).iter_parts()
    assert content.startswith(ADDRESSED)
    assert text.get_content().splitlines()[::3] == ["Ja", "> Hei!"]
    assert (file.get_filename(), file.get_content()) == ("rør.pdf", b"%PDF")


def test_a_saved_mail_is_readdressed_and_otherwise_unchanged(sandbox: Sandbox) -> None:
    mail, rest = sandbox.messages(NORA)[0]["id"], b"Subject: \xf8\n\nTo: kum 14\0"
    saved = b"TO: a@b.example,\n c@d.example\nFrom: e@f.example\n" + rest
    sandbox.http.post(f"/post/{NORA}/{mail}/eml", files={"eml": ("a.eml", saved)})
    sandbox.http.post(f"/api/messages/{mail}/reply", content=saved)
    assert fetched(sandbox) == [ADDRESSED + rest] * 2


def test_closing_removes_only_deleted_mails_and_uids_stay(sandbox: Sandbox) -> None:
    for _ in range(3):
        sandbox.http.post(f"/api/messages/{sandbox.messages(NORA)[0]['id']}/reply", content=b"\n")
    with connect(sandbox) as server:
        with pytest.raises(imaplib.IMAP4.error, match="wrong"):
            server.login("portal", "guess")
        server.login("portal", 'pass "word"')
        assert server.select() == ("OK", [b"3"])
        server.store("1", "+FLAGS", "(\\Deleted)")
        flagged = server.uid("STORE", "3", "+FLAGS", "(\\Flagged)")
        assert flagged == ("OK", [b"3 (UID 3 FLAGS (\\Flagged))"])
        server.close()
        server.select()
        assert server.search(None, "FLAGGED")[1] == [b"2"]
        assert server.uid("SEARCH", "ALL")[1] == [b"2 3"]
        with pytest.raises(imaplib.IMAP4.error, match="BAD"):
            server.fetch("1", "(ENVELOPE)")
