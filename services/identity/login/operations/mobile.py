"""RPC operations for changing a logged-in user's mobile number."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.identity.contract.operations.mobile import BeginMobileChange, ConfirmMobileChange
from services.identity.login.phone_code import PhoneCode
from services.identity.login.store import mobile_changes
from services.identity.model.people import Person
from services.identity.people.account import Account
from services.identity.people.caller import ensure_not_on_hold
from services.identity.store import guards, people, sends


def begin_mobile_change(request: BeginMobileChange, work: Work) -> Nothing:
    """Send a verification code to the new mobile number, without changing the account yet.

    Raises OnHold, TooManySends.
    """
    ensure_not_on_hold(work)
    person = people.lock(work.session, work.actor.user_id)
    sends.claim_new_number(work, person.person_id)
    change_id = mobile_changes.begin(work.session, person.person_id, request.mobile, work.now)
    _code(work, person, change_id, request.mobile).send()
    return Nothing()


def confirm_mobile_change(request: ConfirmMobileChange, work: Work) -> Nothing:
    person_id = work.actor.user_id
    change = mobile_changes.get_pending(work.session, person_id, work.now)
    person = people.get(work.session, person_id)
    _code(work, person, change.change_id, change.mobile).check(request.code)
    account = Account.lock(work, person_id)
    account.set_mobile(change.mobile, work.actor.utility)
    mobile_changes.end(work.session, person_id)
    account.end_sessions("credentials_changed", keep=work.actor.session_id)
    return Nothing()


def _code(work: Work, person: Person, change_id: str, mobile: str) -> PhoneCode:
    return PhoneCode(
        work=work,
        purpose="mobile",
        bound_to=change_id,
        counts_against=guards.code_subject(person.person_id),
        person_id=person.person_id,
        mobile=mobile,
        language=person.language,
        utility=work.actor.utility,
        cause="named",
    )
