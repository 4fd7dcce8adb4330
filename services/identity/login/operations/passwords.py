"""Passwords: changed by one who knows it, set anew by one who can read the mail."""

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
from services.identity.people.caller import ensure_stepped_up
from services.identity.store import guards, hashing, people, sends, utilities
from services.identity.store.guards import PasswordGiven, password_subject


def change_password(request: ChangePassword, work: Work) -> Nothing:
    """The present one proves it; failures count as at a login. Other sessions end.

    Not held after a new mobile: an owner who fears for the account must be able to. Raises
    StepUpNeeded, TooManyTries, WrongPassword, WeakPassword.
    """
    ensure_stepped_up(work, as_owner=True)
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
    """Only note the request: nobody looks whether the address is known before it is answered, so
    the answer and its time say nothing. A sweep sends the link.

    Raises TooManySends for the network address alone, and UnknownUtility.
    """
    utilities.get(work.session, request.utility)
    sends.claim_before_password(work, request.caller.address)
    resets.ask(work.session, request.email, request.portal, request.utility, work.now)
    work.after_commit.append(partial(wake, "send_reset_links", 1))
    return Nothing()


def reset_password(request: ResetPassword, work: Work) -> Nothing:
    """Set the password with a link from one's mail, and nothing else: no session opens, the second
    factor stays, and what was counted against its codes too.

    Raises LinkExpired, WeakPassword (the link still works then).
    """
    link = resets.use(work.session, request.token, work.now)
    account = Account.lock(work, link.person_id)
    if not account.person.active:
        raise LinkExpired
    account.set_password(request.password, how="reset", utility=link.utility)
    for given in get_args(PasswordGiven):
        guards.record_success(work.session, password_subject(account.person.email, given), work.now)
    return Nothing()
