"""RPC operations for step-up (a repeated second factor) before sensitive actions."""

from __future__ import annotations

from services.chassis import ids
from services.chassis.db.work import Work
from services.chassis.messages import FieldError, InvalidRequest, Nothing
from services.identity.contract.events.sessions import SteppedUp
from services.identity.contract.operations.step_up import AskStepUpPasskey, SendStepUpCode, StepUp
from services.identity.contract.types.factors import PasskeyOptions
from services.identity.contract.types.login import OpenedSession
from services.identity.login.factor_challenge import FactorChallenge
from services.identity.login.store import sessions
from services.identity.people.caller import own_session
from services.identity.people.memberships import opened_session
from services.identity.store import guards


def send_step_up_code(_request: SendStepUpCode, work: Work) -> Nothing:
    """Send a step-up code, bound to this session, to the registered mobile number.

    Raises TooManySends, and InvalidRequest if the user has no mobile number.
    """
    challenge = FactorChallenge.of_caller(work)
    if challenge.mobile is None:
        raise InvalidRequest(errors=[FieldError(field="method", code="not_set_up")])
    challenge.phone_code.resend()
    return Nothing()


def ask_step_up_passkey(_request: AskStepUpPasskey, work: Work) -> PasskeyOptions:
    """Create a step-up passkey challenge.

    Raises PasskeyRefused if there is no passkey for this portal.
    """
    return FactorChallenge.of_caller(work).passkey.options_for_use()


def step_up(request: StepUp, work: Work) -> OpenedSession:
    """Verify any registered second factor and rotate the session secret.

    Raises WrongCode, CodeExpired, PasskeyRefused, TooManyTries, and InvalidRequest for a method
    that is not set up.
    """
    guards.try_lock(work.session, f"step-up:{work.actor.session_id}")
    challenge = FactorChallenge.of_caller(work)
    challenge.verify(request.method, request.code)
    session, secret = own_session(work), ids.secret()
    session.secret_hash = sessions.secret_hash(secret)
    session.stepped_up_at = work.now
    stepped_up = SteppedUp(
        person_id=session.person_id,
        session_id=session.session_id,
        portal=session.portal,
        method=request.method,
    )
    work.emit(stepped_up, utility=session.utility)
    return opened_session(work, session, challenge.person, secret)
