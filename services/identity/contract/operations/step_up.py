"""Requests for step-up authentication: repeating the second factor before a sensitive operation."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Command, Nothing, firm, staff
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import FactorMethod
from services.identity.contract.types.factors import FactorAnswer, PasskeyOptions
from services.identity.contract.types.login import OpenedSession


class SendStepUpCode(Command[Nothing]):
    """Send a step-up code by SMS to the registered mobile number. Raises TooManySends."""

    access = firm() | staff()

    caller: Caller = Caller()


class AskStepUpPasskey(Command[PasskeyOptions]):
    """Create a step-up passkey challenge bound to this session and portal."""

    access = firm() | staff()


class StepUp(Command[OpenedSession]):
    """Verify any registered second factor and rotate the session secret.

    Failures count towards the login limits. Raises WrongCode, CodeExpired, PasskeyRefused,
    TooManyTries.
    """

    access = firm() | staff()
    secret_reply: ClassVar[bool] = True
    method: FactorMethod
    code: FactorAnswer
