"""Firm registration and verification of the administrator's mobile and e-mail address."""

from __future__ import annotations

import pytest

from services.identity.contract.errors import (
    CodeExpired,
    FirmKnown,
    LinkExpired,
    PrivatePerson,
    RegistrationNotFound,
    TooManySends,
    TooManyTries,
    UnknownUtility,
    WeakPassword,
    WrongCode,
    WrongLogin,
)
from services.identity.contract.operations.firms import RejectFirm
from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.registration import (
    GetRegistration,
    ProveEmail,
    ProveMobile,
    ResendRegistrationCode,
)
from tests.storage.identity.desk import (
    BERGEN,
    NORA,
    NORAS_MOBILE,
    ORGNR,
    OTHER_ORGNR,
    PASSWORD,
    TRAINING,
    Desk,
    registration,
)


def test_firm_awaits_approval_once_mobile_and_email_are_verified(desk: Desk) -> None:
    receipt = desk.register()
    assert (receipt.hint, receipt.firm_status) == ("*** ** 001", "registering")
    assert desk.count("person") == 0
    assert desk.count("firm") == 0

    proven = desk.ask(ProveMobile(registration_id=receipt.registration_id, code=desk.code()))
    assert (proven.mobile_proven, proven.email_proven) == (True, False)
    assert desk.told("firm_registered") == []
    done = desk.ask(ProveEmail(registration_id=receipt.registration_id, token=desk.link()))

    assert done.firm_status == "waiting"
    [told] = desk.told("firm_registered")
    assert (told["orgnr"], told["professions"], told["revision"]) == (ORGNR, ["rorlegger"], 1)
    [person] = desk.told("person_changed")
    assert (person["email"], person["mobile"]) == (NORA, NORAS_MOBILE)
    assert person["firms"] == [
        {"firm_id": told["firm_id"], "utility": BERGEN, "roles": ["firm_admin", "applicant"]}
    ]


def test_registration_progress_is_visible_from_any_device(desk: Desk) -> None:
    receipt = desk.register()
    look = GetRegistration(registration_id=receipt.registration_id)
    assert desk.ask(look) == receipt
    desk.ask(ProveEmail(registration_id=receipt.registration_id, token=desk.link()))
    seen = desk.ask(look)
    assert (seen.mobile_proven, seen.email_proven, seen.firm_status) == (False, True, "registering")
    desk.ask(ProveMobile(registration_id=receipt.registration_id, code=desk.code()))
    seen = desk.ask(look)
    assert (seen.mobile_proven, seen.email_proven, seen.firm_status) == (True, True, "waiting")
    desk.later(24 * 3600 + 1)
    for unknown in (look, GetRegistration(registration_id="another")):
        assert isinstance(desk.refused(unknown), RegistrationNotFound)


def test_verification_steps_are_idempotent_and_work_in_any_order(desk: Desk) -> None:
    receipt = desk.register()
    by_link = ProveEmail(registration_id=receipt.registration_id, token=desk.link())
    by_code = ProveMobile(registration_id=receipt.registration_id, code=desk.code())
    assert desk.ask(by_link).firm_status == "registering"
    assert desk.ask(by_code).firm_status == "waiting"
    assert desk.ask(by_link).firm_status == "waiting"
    assert desk.ask(by_code).firm_status == "waiting"
    assert len(desk.told("firm_registered")) == 1


def test_link_points_to_the_registration_and_is_stored_as_a_hash(desk: Desk) -> None:
    receipt = desk.register()
    [link] = desk.told("link_issued")
    assert link["path"] == f"/registrer/{receipt.registration_id}/epost?token={{token}}"
    assert link["firm_name"] == "Muffe og Kran AS"
    [told] = desk.recorded("link_issued.v1")
    assert "sealed_token" not in told
    [code] = desk.recorded("code_issued.v1")
    assert "sealed_code" not in code


def test_invalid_registrations_are_rejected_immediately(desk: Desk) -> None:
    assert isinstance(desk.refused(registration(orgnr="01017012345")), PrivatePerson)
    assert isinstance(desk.refused(registration(utility="atlantis")), UnknownUtility)
    weak = desk.refused(registration(admin={"password": "Passord123!"}))
    assert isinstance(weak, WeakPassword)
    assert desk.count("send") == 0


def test_fifth_wrong_guess_invalidates_the_code(desk: Desk) -> None:
    receipt = desk.register()
    code = desk.code()
    wrong = ProveMobile(registration_id=receipt.registration_id, code=desk.other_than(code))
    left = [desk.refused(wrong).facts["tries_left"] for _ in range(4)]
    assert left == [4, 3, 2, 1]
    assert isinstance(desk.refused(wrong), WrongCode)

    right = ProveMobile(registration_id=receipt.registration_id, code=code)
    assert isinstance(desk.refused(right), TooManyTries)
    desk.later(31)
    assert isinstance(desk.refused(right), CodeExpired)


def test_code_expires_after_five_minutes(desk: Desk) -> None:
    receipt = desk.register()
    right = ProveMobile(registration_id=receipt.registration_id, code=desk.code())
    desk.later(301)
    assert isinstance(desk.refused(right), CodeExpired)


def test_resend_after_a_minute_invalidates_the_old_code(desk: Desk) -> None:
    receipt = desk.register()
    first = desk.code()
    again = ResendRegistrationCode(registration_id=receipt.registration_id)
    refused = desk.refused(again)
    assert isinstance(refused, TooManySends)
    assert 55 <= (refused.retry_after or 0) <= 60
    desk.later(61)
    desk.ask(again)
    second = desk.code()
    if first != second:
        old = ProveMobile(registration_id=receipt.registration_id, code=first)
        assert isinstance(desk.refused(old), WrongCode)
    desk.ask(ProveMobile(registration_id=receipt.registration_id, code=second))
    desk.ask(again)
    assert len(desk.told("code_issued")) == 2


def test_email_can_be_resent_and_only_the_latest_link_is_valid(desk: Desk) -> None:
    receipt = desk.register()
    first = ProveEmail(registration_id=receipt.registration_id, token=desk.link())
    desk.later(61)
    desk.ask(ResendRegistrationCode(registration_id=receipt.registration_id, proves="email"))
    assert isinstance(desk.refused(first), LinkExpired)
    assert desk.ask(first.model_copy(update={"token": desk.link()})).email_proven


def test_wrong_link_and_unknown_registration_are_rejected(desk: Desk) -> None:
    receipt = desk.register()
    wrong = ProveEmail(registration_id=receipt.registration_id, token="x" * 43)
    assert isinstance(desk.refused(wrong), LinkExpired)
    for request in (
        ProveEmail(registration_id="nobody", token="x"),
        ProveMobile(registration_id="nobody", code="123456"),
        ResendRegistrationCode(registration_id="nobody"),
    ):
        assert isinstance(desk.refused(request), RegistrationNotFound)


def test_registration_expires_after_a_day(desk: Desk) -> None:
    receipt = desk.register()
    desk.later(24 * 3600 + 1)
    late = ProveEmail(registration_id=receipt.registration_id, token=desk.link())
    assert isinstance(desk.refused(late), RegistrationNotFound)


def test_pending_or_approved_firm_cannot_register_again(desk: Desk) -> None:
    desk.registered()
    other = {"email": "per@muffe.example", "mobile": "+4799900002"}
    assert isinstance(desk.refused(registration(admin=other)), FirmKnown)


def test_first_verified_of_two_registrations_wins(desk: Desk) -> None:
    first = desk.register()
    first_code, first_link = desk.code(), desk.link()
    desk.registered(admin={"email": "per@muffe.example", "mobile": "+4799900002"})
    desk.ask(ProveMobile(registration_id=first.registration_id, code=first_code))
    late = ProveEmail(registration_id=first.registration_id, token=first_link)
    assert isinstance(desk.refused(late), FirmKnown)
    [person] = desk.told("person_changed")
    assert person["email"] == "per@muffe.example"


def test_rejected_firm_can_register_again_with_new_people(desk: Desk) -> None:
    desk.registered()
    [told] = desk.told("firm_registered")
    desk.ask(RejectFirm(firm_id=told["firm_id"], reason="Ukjent kontaktperson"), desk.registrar())
    done = desk.registered(
        admin={"email": "per@muffe.example", "mobile": "+4799900002", "name": "Per Pump"}
    )
    assert done.firm_status == "waiting"
    newest = {data["email"]: data["firms"] for data in desk.told("person_changed")}
    assert newest[NORA] == []
    assert len(newest["per@muffe.example"]) == 1


def test_firm_has_a_separate_status_at_each_utility(desk: Desk) -> None:
    desk.registered()
    desk.registered(
        utility=TRAINING,
        firm={"name": "Muffe Øving"},
        admin={"email": "per@muffe.example", "mobile": "+4799900002"},
    )
    one, other = desk.told("firm_registered")
    assert one["firm_id"] == other["firm_id"]
    assert (one["name"], other["name"]) == ("Muffe og Kran AS", "Muffe Øving")
    assert (one["revision"], other["revision"]) == (1, 2)


def test_existing_account_gets_the_same_response_and_keeps_credentials(
    desk: Desk,
) -> None:
    desk.registered()
    desk.later(3600)
    strangers = {"email": NORA.upper(), "mobile": "+4799900009", "password": "fremmed-9-traktor"}
    known = desk.register(orgnr=OTHER_ORGNR, admin=strangers)
    unknown = desk.register(
        orgnr="313264688", admin={**strangers, "email": "ny@muffe.example", "mobile": "+4799900008"}
    )
    alike = {"registration_id", "hint"}
    assert known.model_dump(exclude=alike) == unknown.model_dump(exclude=alike)

    desk.ask(ProveMobile(registration_id=known.registration_id, code=desk.code("+4799900009")))
    desk.ask(ProveEmail(registration_id=known.registration_id, token=desk.link(NORA.upper())))
    newest = desk.told("person_changed")[-1]
    assert (newest["email"], newest["mobile"], len(newest["firms"])) == (NORA, NORAS_MOBILE, 2)
    guess = BeginLogin(
        email=NORA, password="fremmed-9-traktor", portal="contractor", utility=BERGEN
    )
    assert isinstance(desk.refused(guess), WrongLogin)
    assert desk.begin_login(password=PASSWORD).next == "factor"


def test_number_is_limited_to_three_codes_in_ten_minutes_and_ten_a_day(desk: Desk) -> None:
    def another(n: int) -> None:
        desk.register(admin={"email": f"{n}a@muffe.example"})

    for n in range(3):
        another(n)
    with pytest.raises(TooManySends) as refused:
        another(3)
    assert 590 <= (refused.value.retry_after or 0) <= 601
    for n in range(4, 11):
        desk.later(601)
        another(n)
    desk.later(601)
    with pytest.raises(TooManySends) as refused:
        another(11)
    assert (refused.value.retry_after or 0) > 3600 * 20


def test_ip_address_is_limited_to_twenty_registrations_an_hour(desk: Desk) -> None:
    def another(n: int, address: str = "192.0.2.1") -> None:
        admin = {"email": f"{n}a@muffe.example", "mobile": f"+479991{n:04d}"}
        desk.register(admin=admin, caller=Caller(address=address))

    for n in range(20):
        another(n)
    with pytest.raises(TooManySends):
        another(20)
    another(21, "192.0.2.2")
    desk.later(3601)
    another(22)


def test_shared_mailbox_and_mobile_in_use_produce_warnings(desk: Desk) -> None:
    """The registration is accepted, and the number's owner is not disclosed."""
    assert desk.register().warnings == []
    desk.firm("312124718")
    desk.person("per@kum.example", mobile="+4799900002", orgnr="312124718")
    assert desk.register().warnings == []
    desk.person(orgnr="312124718")
    desk.later(700)
    again = desk.register(admin={"email": "firmapost@muffe.example"})
    assert again.warnings == ["shared_mailbox", "mobile_in_use"]
