"""Failed deliveries are shown on their case and can be resent to the current address."""

from __future__ import annotations

from services.cases.contract.events.endings import CaseClosed
from services.notify.contract.operations.deliveries import (
    ListDeliveries,
    ListFailedDeliveries,
    ListMessages,
    PreviewMessage,
    ResendDelivery,
)
from services.notify.delivery.rules.outcome import Refused
from tests.storage.notify.case_events import CASE, happened
from tests.storage.notify.driver import OTHER_UTILITY, Driver, code_issued, staff

SIRI = staff("caseworker")
FAILED = ListFailedDeliveries(case_id=CASE)
NEW = "nora.muffe@muffe.example"


def test_a_failed_message_is_seen_on_its_case_and_sent_again_once(known: Driver) -> None:
    known.post.planned = [Refused("smtp 550")]
    known.consume(happened(CaseClosed, status="closed", reason="Ferdig."))
    known.deliver()
    [failed] = known.request(FAILED, SIRI).items
    assert (failed.message, failed.problem) == ("case_closed", "smtp 550")
    again = ResendDelivery(delivery_id=failed.delivery_id)
    assert known.request(FAILED, staff("editor")).items == []
    assert known.request(ListFailedDeliveries(case_id="0" * 32), SIRI).items == []
    assert known.request(FAILED, staff("caseworker", utility=OTHER_UTILITY)).items == []
    assert known.refused(again, staff("editor")) == "RoleMissing"
    assert known.refused(again, staff("caseworker", utility=OTHER_UTILITY)) == "DeliveryNotFound"
    listed = known.request(ListDeliveries(failed=True), staff("administrator")).items
    assert [(row.delivery_id, row.may_be_resent) for row in listed] == [(failed.delivery_id, True)]
    known.know_nora(revision=2, email=NEW)
    known.post.mails.clear()
    known.request(again, SIRI)
    assert known.request(ListDeliveries(failed=True), staff("administrator")).items == []
    known.deliver()
    assert [to for to, _ in known.post.mails] == [NEW]
    assert known.request(FAILED, SIRI).items == []
    assert known.refused(again, SIRI) == "NotSentAgain"
    assert known.audit_log("delivery_resent") == [("delivery_resent", {"message": "case_closed"})]


def test_a_code_is_never_sent_again(known: Driver) -> None:
    known.telephone.planned = [Refused("twilio 21211")]
    known.consume(code_issued())
    known.deliver()
    [code] = [each for each in known.deliveries() if each.message == "login_code"]
    assert known.refused(ResendDelivery(delivery_id=code.id), SIRI) == "NotSentAgain"


def test_every_message_can_be_previewed_in_each_language(known: Driver) -> None:
    for key in known.request(ListMessages(), SIRI).items:
        texts = known.request(PreviewMessage(key=key), SIRI).texts
        assert {text.language for text in texts} == {"nb", "nn", "en"}, key
        assert all("{" not in f"{text.subject}{text.body}" for text in texts), key
        assert all(text.parts for text in texts if text.channel == "sms"), key
    assert known.refused(PreviewMessage(key="none"), SIRI) == "MessageNotFound"


def test_messages_are_searched_by_their_text(known: Driver) -> None:
    found = known.request(ListMessages(q="STOP-no-such-word"), SIRI)
    assert (found.items, found.templates) == ([], [])
    topics = {
        each.key: each.topic for each in known.request(ListMessages(q="Passord"), SIRI).templates
    }
    assert topics["password_changed"] == "accounts"
    assert "order_done" not in topics
