"""Mail that comes back is marked on its case and told to identity; an answer gets an answer."""

from __future__ import annotations

import socketserver
import threading
from collections.abc import Iterator
from email.message import EmailMessage

import pytest

from services.cases.contract.events.endings import CaseClosed
from services.notify import returned
from services.notify.contract.operations.deliveries import ListDeliveries, ListFailedDeliveries
from services.notify.providers.inbox import Inbox
from services.notify.settings import MailboxAccount
from tests.storage.notify.case_events import CASE, happened
from tests.storage.notify.desk import NORAS_EMAIL, OTHER_UTILITY, Desk, staff
from tests.storage.notify.test_people_news import invitation

REPORT = """From: MAILER-DAEMON@mx.example
Content-Type: multipart/report; report-type=delivery-status; boundary=x

--x
Content-Type: text/plain

It could not be delivered.
--x
Content-Type: message/delivery-status

Reporting-MTA: dns; mx.example

Final-Recipient: rfc822; nora@muffe.example
Action: {action}
Status: {status}

--x
Content-Type: text/rfc822-headers

Message-ID: <{delivery}@vann.example>
Subject: Saken er avsluttet

--x--
"""


class _Mailbox(socketserver.StreamRequestHandler):
    """As much IMAP as reading a mailbox takes."""

    def handle(self) -> None:
        mails: list[bytes] = self.server.mails  # type: ignore[attr-defined]  # set by the fixture
        self.wfile.write(b"* OK ready\r\n")
        while line := self.rfile.readline():
            tag, command, *rest = line.decode().split()
            if command == "CAPABILITY":
                self.wfile.write(b"* CAPABILITY IMAP4REV1\r\n")
            if command == "SEARCH":
                numbers = " ".join(str(number + 1) for number in range(len(mails)))
                self.wfile.write(f"* SEARCH {numbers}\r\n".encode())
            if command == "FETCH":
                mail = mails[int(rest[0]) - 1]
                self.wfile.write(f"* {rest[0]} FETCH (BODY[]<0> {{{len(mail)}}}\r\n".encode())
                self.wfile.write(mail + b")\r\n")
            if command == "CLOSE":
                mails.clear()
            self.wfile.write(f"{tag} OK done\r\n".encode())


@pytest.fixture
def mails(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[bytes]]:
    """What lies in the portal's mailbox."""
    lying: list[bytes] = []
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), _Mailbox) as server:
        server.daemon_threads = True
        server.mails = lying  # type: ignore[attr-defined]  # read by the handler
        threading.Thread(target=server.serve_forever, daemon=True).start()
        account = MailboxAccount(
            host="127.0.0.1", port=server.server_address[1], user="portal", encrypted=False
        )
        monkeypatch.setattr(returned, "inbox", lambda: Inbox(account))
        yield lying
        server.shutdown()


@pytest.fixture
def sent(known: Desk) -> str:
    """A mail to Nora that her server took."""
    known.hear(happened(CaseClosed, status="closed", reason="Ferdig."))
    known.deliver()
    known.post.mails.clear()
    return next(each.id for each in known.deliveries() if each.recipient == NORAS_EMAIL)


def test_what_comes_back_later_is_marked_once(known: Desk, sent: str, mails: list[bytes]) -> None:
    delayed = REPORT.format(delivery=sent, action="delayed", status="4.4.1")
    mails.append(delayed.encode())
    assert returned.read_inbox() == 1
    assert known.ask(ListFailedDeliveries(case_id=CASE), staff("caseworker")).items == []
    back = REPORT.format(delivery=sent, action="failed", status="5.1.1").encode()
    mails.extend([back, back])
    assert returned.read_inbox() == 2
    [failed] = known.ask(ListFailedDeliveries(case_id=CASE), staff("caseworker")).items
    assert (failed.delivery_id, failed.problem) == (sent, "smtp 5.1.1")
    assert [told["email"] for told in known.emitted("address_bounced")] == [NORAS_EMAIL]
    assert returned.read_inbox() == 0


def test_who_answers_is_told_where_to_write_and_a_machine_is_not(
    known: Desk, sent: str, mails: list[bytes]
) -> None:
    senders = ((NORAS_EMAIL, "auto-replied"), ("x@y.example", ""), (NORAS_EMAIL, ""))
    for sender, automatic in senders:
        answer = EmailMessage()
        answer["From"] = f"Nora Muffe <{sender}>"
        answer["In-Reply-To"] = f"<{sent}@vann.example>"
        if automatic:
            answer["Auto-Submitted"] = automatic
        answer.set_content("Takk!")
        mails.extend([answer.as_bytes()] * 2)
    returned.read_inbox()
    known.deliver()
    [(to, mail)] = known.post.mails
    assert to == NORAS_EMAIL
    assert f"/saker/{CASE}" in mail.text


def test_an_invitation_that_did_not_arrive_waits_until_it_is_sent_again(
    desk: Desk, mails: list[bytes]
) -> None:
    offered = invitation(portal="operator", firm_id="", place="Bergen Vann")
    desk.hear(offered)
    desk.deliver()
    report = REPORT.format(delivery=desk.delivery().id, action="failed", status="5.1.1")
    mails.append(report.encode())
    returned.read_inbox()
    failed = ListDeliveries(failed=True)
    [waits] = desk.ask(failed, staff("administrator")).items
    assert waits.message == "staff_invitation"
    desk.hear(offered, utility=OTHER_UTILITY)
    assert desk.ask(failed, staff("administrator")).items == [waits], "that was the neighbour's"
    desk.hear(offered)
    assert desk.ask(failed, staff("administrator")).items == []
