"""Requests for changing and resetting passwords."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import PUBLIC, Command, Nothing, StoredEmail, firm, staff
from services.identity.contract.operations.origin import Caller
from services.identity.contract.types.enums import Portal, SecretText


class ChangePassword(Command[Nothing]):
    """Change the caller's password, end all other sessions and notify the owner.

    Raises WrongPassword, WeakPassword, TooManyTries.
    """

    access = firm() | staff()
    step_up = "own_factor"
    heavy: ClassVar[bool] = True
    current: SecretText
    password: SecretText


class AskPasswordReset(Command[Nothing]):
    """Email a password reset link, without revealing whether the address has an account (public).

    Raises TooManySends, based only on the client's IP address.
    """

    access = PUBLIC

    email: StoredEmail
    portal: Portal
    utility: str
    caller: Caller = Caller()


class ResetPassword(Command[Nothing]):
    """Set a new password with a reset token and end all sessions (public).

    Does not log the user in or change the second factor. Raises LinkExpired, WeakPassword.
    """

    access = PUBLIC
    heavy: ClassVar[bool] = True
    token: SecretText
    password: SecretText
