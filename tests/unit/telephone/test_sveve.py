"""The Sveve client against the sandbox's stand-in."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import closing

import pytest

from deploy.local.paths import ROOT
from services.notify.delivery.providers.sveve import Sveve
from services.notify.delivery.providers.telephone import Telephone
from services.notify.delivery.rules.outcome import Accepted, AccountFault, Refused
from services.notify.settings import SveveAccount
from tests.unit.sandbox.outside import PortalServer, Sandbox

LOGIN = {"user": "vadso", "password": "hemmelig", "report_secret": "rapport"}


@pytest.fixture(scope="module")
def sveve() -> Iterator[Sandbox]:
    with (
        closing(PortalServer()) as server,
        closing(Sandbox(portal_url=server.portal.root, sveve=LOGIN)) as sandbox,
    ):
        yield sandbox


def client(sandbox: Sandbox, **changes: str) -> Sveve:
    return Sveve(SveveAccount(url=str(sandbox.http.base_url), **LOGIN | changes), timeout=10)


def test_a_text_arrives_shortened_and_the_login_check_sends_nothing(sveve: Sandbox) -> None:
    assert client(sveve).check_credentials() is None
    telephone = Telephone([], [client(sveve)])
    assert isinstance(telephone.text("+4790000001", "Čáhcesuolu " * 200, "d" * 32), Accepted)
    [sms] = sveve.http.get("/api/messages").json()
    assert (sms["to"], sms["body"][:10]) == ("+4790000001", "Čáhcesuolu")
    assert telephone.ring("+4790000001", "A-1") == Refused("no provider")


def test_errors_in_a_200_response_name_the_account_or_the_recipient(sveve: Sandbox) -> None:
    fault = client(sveve, password="feil").text("+4790000001", "Hei", "")
    assert fault == AccountFault("sveve Feil brukernavn/passord", "SVEVE")
    assert isinstance(client(sveve).text("+4755500098", "Hei", ""), Refused)


def test_no_text_asks_for_a_reply_which_sveve_would_not_deliver(sveve: Sandbox) -> None:
    asks = re.compile("(?:svar|reply) 1", re.IGNORECASE)
    files = (ROOT / "services/notify/delivery/messages").glob("*/??.yaml")
    pages = [text for file in files if asks.search(text := file.read_text())]
    for text in pages:
        client(sveve).text("+4790000002", text, "")

    sent = [x["body"] for x in sveve.http.get("/api/messages").json() if x["to"] == "+4790000002"]
    assert len(sent) == len(pages) > 0
    assert not [each for each in sent if asks.search(each)]
