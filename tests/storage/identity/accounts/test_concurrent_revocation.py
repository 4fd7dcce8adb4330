"""A request waits for a concurrent revocation, and then respects it."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

from services.identity.contract.operations.firms import MergeFirm
from services.identity.contract.operations.invitations import ConfirmJoining, WithdrawInvitation
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.operations.registration import ProveEmail
from services.identity.contract.operations.users import ListUsers, LockUser
from services.identity.store import registrations
from tests.storage.identity.driver import OPERATIONS, OTHER_ORGNR, PASSWORD, SYSTEM
from tests.storage.identity.invited import PER, PERS_MOBILE, invited, joining, token
from tests.storage.races import outcome_during


def performing(request):
    return partial(OPERATIONS[request.operation()], request)


def test_an_invitation_that_is_being_withdrawn_creates_no_account(driver, nora):
    withdraw = performing(WithdrawInvitation(invitation_id=invited(driver, nora).invitation_id))
    driver.request(joining(token(driver)))
    confirm = ConfirmJoining(token=token(driver), code=driver.code(PERS_MOBILE))
    assert outcome_during(withdraw, nora, lambda: driver.request(confirm)) == "LinkExpired"


def test_a_password_that_is_being_changed_opens_no_session(driver, nora):
    login = CompleteFactor(attempt=driver.begin_login().attempt, method="sms", code=driver.code())
    change = performing(ChangePassword(current=PASSWORD, password="kumlokk-og-rist-88"))
    assert outcome_during(change, nora, lambda: driver.request(login)) == "LoginExpired"


def test_a_user_who_is_being_locked_stays_locked_in_a_merge(driver, nora):
    registrar = driver.stepped_up_registrar()
    per = driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    merge = MergeFirm(firm_id=nora.firm_id, into=driver.firm(OTHER_ORGNR))
    outcome_during(
        performing(LockUser(person_id=per)), nora, lambda: driver.request(merge, registrar)
    )
    locked = driver.request(ListUsers(firm_id=merge.into, state="locked"), registrar).items
    assert [row.person_id for row in locked] == [per]


def test_a_registration_that_is_being_purged_is_not_found(driver):
    prove = ProveEmail(registration_id=driver.register().registration_id, token=driver.link())

    def purge(work):
        registrations.purge_expired(work.session, work.now + timedelta(hours=25))

    assert outcome_during(purge, SYSTEM, lambda: driver.request(prove)) == "RegistrationNotFound"
