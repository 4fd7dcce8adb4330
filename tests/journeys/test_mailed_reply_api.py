"""A reply by mail reaches the case with its text, its inline photo and the original mail."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from tests.journeys.conftest import APPLICANT, NewClient
from tests.journeys.phones import Phones
from tests.journeys.test_main_job_api import accepted, attach_and_submit, draft
from tests.journeys.visitor import Visitor
from tests.support.inputs import INPUTS
from tests.support.mails import apple_mail_reply
from tests.support.waiting import until


def test_an_apple_mail_reply_reaches_the_case(
    new_client: NewClient, other_firm: Visitor, staff: Callable[[str], Visitor], phones: Phones
) -> None:
    firm = new_client()
    firm.log_in(*APPLICANT)
    address, caseworker = APPLICANT[0], staff("caseworker")
    case_id, seen = draft(firm), phones.ids(address)
    attach_and_submit(firm, case_id)
    receipt = phones.next_to(address, seen, holding=case_id)
    photo = INPUTS["grøft med posisjon.jpg"]()
    reply = apple_mail_reply(
        receipt["body"], "Her er grøfta.", ("IMG_0001.jpeg", photo), "Vi fyller igjen fredag."
    )

    phones.reply_to(receipt, reply)

    where = f"/cases/{case_id}/messages"
    [message] = until(lambda: caseworker.get(where)["items"], what="the reply on the case")
    assert (message["text"], message["by_mail"]) == (
        "Her er grøfta.\nVi fyller igjen fredag.",
        True,
    )
    for document in message["document_ids"]:
        until(partial(accepted, caseworker, document), what="inspection")
    picture, original = (f"/documents/{each}/content" for each in message["document_ids"])
    assert caseworker.request("GET", picture).content == photo
    for reader in (caseworker, firm):
        download = reader.request("GET", original)
        assert download.content.partition(b"\r\n\r\n")[2] == reply.partition(b"\r\n\r\n")[2]
        assert download.headers["Content-Type"] == "message/rfc822"
        assert download.headers["Content-Disposition"].startswith("attachment")
    assert other_firm.request("GET", original).status_code == 404
    phones.next_to(address, seen, holding="står nå som en beskjed på saken")
