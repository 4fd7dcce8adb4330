"""RPC operations for changing and resetting passwords."""

from __future__ import annotations

from functools import partial
from typing import get_args

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.wake import wake
from services.identity.contract.errors import LinkExpired, WrongPassword
from services.identity.contract.operations.passwords import (
    AskPasswordReset,
    ChangePassword,
    ResetPassword,
)
from services.identity.login.store import resets
from services.identity.people.account import Account
from services.identity.store import guards, hashing, people, sends, utilities
from services.identity.store.guards import PasswordGiven, password_subject


def change_password(request: ChangePassword, work: Work) -> Nothing:
    """Verify the current password, set a new one and end other sessions.

    Failures are throttled as at login. Allowed during the 24-hour block that follows a mobile
    number change, so that an owner can always secure the account. Raises TooManyTries,
    WrongPassword, WeakPassword.
    """
    person = people.get(work.session, work.actor.user_id)
    with guards.counted_try(work.session, password_subject(person.email, "own-password"), work.now):
        if not hashing.matches(person.password, request.current):
            raise WrongPassword
    actor = work.actor
    Account(work, person).set_password(
        request.password, how="changed", utility=actor.utility, keep=actor.session_id
    )
    return Nothing()


def ask_password_reset(request: AskPasswordReset, work: Work) -> Nothing:
    """Queue a password reset request, for which a periodic task sends the link.

    The address is not looked up here, so neither the response nor its timing reveals whether it has
    an account. Raises TooManySends, based only on the IP address, and UnknownUtility.
    """
    utilities.get(work.session, request.utility)
    sends.claim_before_password(work, request.caller.address)
    resets.enqueue(work.session, request.email, request.portal, request.utility, work.now)
    work.after_commit.append(partial(wake, "send_reset_links", 1))
    return Nothing()


def reset_password(request: ResetPassword, work: Work) -> Nothing:
    """Set a new password with an emailed reset token.

    Opens no session, and leaves the second factors and their failure counts unchanged. Raises
    LinkExpired, and WeakPassword, after which the link remains valid.
    """
    link = resets.use(work.session, request.token, work.now)
    account = Account.lock(work, link.person_id)
    if not (account.person.active or account.person.deactivated_at):
        raise LinkExpired
    account.set_password(request.password, how="reset", utility=link.utility)
    for given in get_args(PasswordGiven):
        guards.record_success(work.session, password_subject(account.person.email, given), work.now)
    return Nothing()
