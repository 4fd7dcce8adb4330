"""A utility rewords its e-mails and SMS, and a faulty wording never stops a message."""

from __future__ import annotations

import pytest
from sqlalchemy import update

from services.cases.contract.events.endings import CaseClosed
from services.chassis.db.transaction import begin
from services.chassis.i18n import LANGUAGES
from services.chassis.messages import Actor, InvalidRequest
from services.chassis.wording import find_error
from services.notify.contract.operations.deliveries import ListMessages, PreviewMessage
from services.notify.contract.operations.wording import (
    GetMessageWording,
    PreviewMessageWording,
    RestoreMessageWording,
    SaveMessageWording,
)
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.messages.rendering import Mail, sms_of
from services.notify.delivery.messages.wording import editable_texts
from services.notify.delivery.model.wording import MessageWording
from tests.storage.notify.case_events import happened
from tests.storage.notify.driver import OTHER_UTILITY, Driver, staff

ADA = staff("administrator")
BODY = "Ferdig med {number}! <b>#x</b> %s {reason} {completion_letter}"


def rewording(body: str = BODY, seen: str = "") -> SaveMessageWording:
    return SaveMessageWording(
        key="case_closed", language="nn", texts={"email.body": body}, seen=seen
    )


def close_case(driver: Driver) -> None:
    driver.consume(happened(CaseClosed, status="closed", reason="Se {link}"))


def last_mail(driver: Driver) -> Mail:
    driver.deliver()
    return driver.post.mails[-1][1]


def test_a_reworded_mail_is_sent_as_text(known: Driver) -> None:
    known.request(rewording(), ADA)
    close_case(known)
    mail = last_mail(known)
    assert mail.text.startswith("Ferdig med VA-")
    assert "<b>#x</b> %s Se {link}" in mail.text
    assert "&lt;b&gt;#x" in mail.html
    [found] = known.request(ListMessages(q="<b>#x"), staff("caseworker")).templates
    assert (found.key, found.reworded) == ("case_closed", ["nn"])
    shown = known.request(PreviewMessage(key="case_closed"), ADA).texts
    assert [each.language for each in shown if "#x" in each.body] == ["nn"]


def test_another_utility_and_a_queued_message_are_not_affected(known: Driver) -> None:
    known.request(rewording(), staff("administrator", utility=OTHER_UTILITY))
    close_case(known)
    known.later(seconds=1)
    known.request(rewording(), ADA)
    assert "#x" not in last_mail(known).text


@pytest.mark.parametrize("stored", [{"email.body": "{gone}"}, {"email.body": 7}, ["text"]])
def test_a_faulty_stored_wording_falls_back_to_the_default(known: Driver, stored: object) -> None:
    known.request(rewording(), ADA)
    with begin(Actor.system("test")) as work:
        work.session.execute(update(MessageWording).values(texts=stored))
    close_case(known)
    assert last_mail(known).text.startswith("Hei!")


def test_versions_are_restored_and_audited(known: Driver) -> None:
    named = {"key": "case_closed", "language": "nn"}
    first = known.request(rewording(seen="nothing"), ADA)
    assert known.request(rewording(), ADA).version == first.version, (
        "an unchanged text adds nothing"
    )
    assert known.refused(rewording(f"Hei. {BODY}", seen="nothing"), ADA) == "Overtaken"
    default = known.request(RestoreMessageWording(**named, number=0), ADA)
    assert default.texts == {each.name: each.default for each in default.editable}
    known.request(RestoreMessageWording(**named, number=1), ADA)
    wording = known.request(GetMessageWording(**named), ADA)
    assert wording.texts["email.body"] == BODY
    assert [(each.number, each.written_by) for each in wording.versions] == [
        (number, ADA.name) for number in (3, 2, 1)
    ]
    assert [(tag, facts["after"]) for tag, facts in known.audit_log("wording_")] == [
        ("wording_saved", {"email.body": BODY}),
        ("wording_restored", {}),
        ("wording_restored", {"email.body": BODY}),
    ]
    assert known.refused(RestoreMessageWording(**named, number=9), ADA) == "WordingNotFound"
    assert known.refused(rewording(), staff("editor")) == "RoleMissing"


def test_faulty_texts_are_explained(driver: Driver) -> None:
    faulty = {
        "Svar {due}": "wording_missing_placeholder",
        "Svar her: {link}": "wording_missing_placeholder",
        "{due} {link} {code}": "wording_unknown_placeholder",
        "{due} {link} {items}": "wording_unknown_placeholder",
        "{due} {link} {{ 7*7 }}": "wording_brace",
        "{due} {link} {link.__class__}": "wording_brace",
        "{due} {link}.": "wording_link_joined",
        " ": "wording_empty",
        "{due} {link} " + "x" * 480: "string_too_long",
    }
    for text, code in faulty.items():
        request = SaveMessageWording(
            key="information_requested", language="nb", texts={"sms": text}
        )
        with pytest.raises(InvalidRequest) as refused:
            driver.request(request, ADA)
        assert [(each.field, each.code) for each in refused.value.errors] == [("texts.sms", code)]


def test_security_and_emergency_messages_are_fixed(driver: Driver) -> None:
    for key in ("login_code", "password_reset_link", "password_changed", "incident_page", "none"):
        request = SaveMessageWording(key=key, language="nb", texts={})
        assert driver.refused(request, ADA) == "WordingNotFound", key
    values = {"code": "123456", "until": "10.30", "utility": "Vann"}
    assert "Kapret" not in sms_of("login_code", "nb", values, {"sms": "Kapret {code} {until}"})


def test_the_preview_counts_sms_segments(driver: Driver) -> None:
    def preview(text: str) -> tuple[int, str]:
        texts = {"sms": f"{text} {{due}} {{link}}"}
        request = PreviewMessageWording(key="information_requested", language="nb", texts=texts)
        sms = driver.request(request, ADA).samples[0]
        return sms.segments, sms.costly_characters

    assert (preview("Svar"), preview("Svar č")) == ((1, ""), (2, "č"))


def test_every_default_text_meets_the_rules() -> None:
    texts = [text for key in messages() for each in LANGUAGES for text in editable_texts(key, each)]
    assert texts
    assert [text.default for text in texts if find_error(text, text.default)] == []
