"""Requests for changing the mobile number of a user who still has a second factor."""

from __future__ import annotations

from services.chassis.messages import Command, Nothing, firm, staff
from services.chassis.norway import Mobile
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import SecretText


class BeginMobileChange(Command[Nothing]):
    """Send a verification code to the new mobile number.

    Raises OnHold, TooManySends.
    """

    access = firm() | staff()
    step_up = "own_factor"

    mobile: Mobile
    caller: Caller = Caller()


class ConfirmMobileChange(Command[Nothing]):
    """Verify the code and switch to the new mobile number.

    Notifies the email address and the old number, ends other sessions and blocks sensitive
    operations for 24 hours. Raises WrongCode, CodeExpired, TooManyTries.
    """

    access = firm() | staff()
    step_up = "own_factor"

    code: SecretText
