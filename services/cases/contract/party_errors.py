"""Errors about additional firms on a case, and about transfers."""

from __future__ import annotations

from services.chassis.messages import Refusal


class FirmCannotTakePart(Refusal):
    """The given firm cannot take part in the case; facts: `reason`.

    The reason is `unknown`, `not_approved`, `profession`, `applicant` or `already`. Nothing more is
    disclosed about a firm that is not approved at this utility.
    """

    kind = "invalid"


class CaseInvitationNotFound(Refusal):
    """The invitation or party does not exist, or the caller may not act on it; the error hides
    which.
    """

    kind = "not_found"


class NotYourPart(Refusal):
    """Only the applicant may do this, not another party; facts: `standing`, the caller's access
    level.
    """

    kind = "forbidden"


class NotOfTheFirm(Refusal):
    """The person does not belong to the firm that owns the case."""

    kind = "invalid"


class ConfirmationMissing(Refusal):
    """A transfer needs confirmation from both firms; facts: the `missing` sides."""

    kind = "invalid"
