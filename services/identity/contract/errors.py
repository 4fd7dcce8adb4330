"""Domain errors raised by the identity service."""

from __future__ import annotations

from services.chassis.messages import Refusal, refusal


class WrongLogin(Refusal):
    """The email address or password is wrong, or the account is locked.

    The cause is not revealed.
    """

    kind = "unauthenticated"
    keeps = True


class BlockedByFirm(Refusal):
    """The user is locked out of their firm. Raised only once the user is authenticated."""

    kind = "forbidden"
    keeps = True


class LockedByUtility(Refusal):
    """The utility has locked the user out of the firm, and only the utility can change that."""

    kind = "forbidden"


class AccountDeactivated(Refusal):
    """The account was deactivated for inactivity. Raised only once the user is authenticated."""

    kind = "forbidden"
    keeps = True


class LoginNotAllowed(Refusal):
    """The user is authenticated, but has no access to the portal by this method."""

    kind = "forbidden"
    keeps = True


class LoginExpired(Refusal):
    """The login attempt has expired or ended and must be restarted."""

    kind = "unauthenticated"


class SessionEnded(Refusal):
    """The session is unknown, ended, idle too long or too old."""

    kind = "unauthenticated"


class WrongCode(Refusal):
    """The one-time code is wrong. Facts: `tries_left`."""

    kind = "invalid"
    keeps = True


class CodeExpired(Refusal):
    """The one-time code is used, expired or has had too many attempts; a new one is needed."""

    kind = "invalid"
    keeps = True


class LinkExpired(Refusal):
    """The emailed link has been used or has expired."""

    kind = "invalid"


class TooManyTries(Refusal):
    """Too many failed attempts. `retry_after` gives the time to wait."""

    kind = "too_many"
    keeps = True


class TooManySends(Refusal):
    """The rate limit on messages to this recipient, or from this sender, has been reached."""

    kind = "too_many"


class PrivatePerson(Refusal):
    """A private individual tried to register.

    The portal is for firms and links to forms for individuals.
    """

    kind = "invalid"


class FirmKnown(Refusal):
    """The firm is already registered at this utility. Its users are not revealed."""


class WeakPassword(Refusal):
    """The password is too short, too common, or contains the user's name or address.

    Facts: `why`.
    """

    kind = "invalid"


class RegistrationNotFound(Refusal):
    """No pending firm registration has this id."""

    kind = "not_found"


class SessionNotFound(Refusal):
    """The caller has no active session with this id."""

    kind = "not_found"


class ApiKeyNotFound(Refusal):
    """The firm has no active API key with this id."""

    kind = "not_found"


class CalendarAddressNotFound(Refusal):
    """The calendar feed URL is unknown or revoked, or its owner no longer has access."""

    kind = "not_found"


class ScreenNotFound(Refusal):
    """The wall display is unknown at this utility or has been revoked."""

    kind = "not_found"


class TooManyApiKeys(Refusal):
    """The firm has reached the maximum number of API keys. Facts: `most`."""


class NoLoginProvider(Refusal):
    """The utility has no SSO provider configured."""

    kind = "not_found"


class ProviderDenied(Refusal):
    """The SSO login was rejected. The reason is not revealed."""

    kind = "forbidden"
    keeps = True


class ProviderUnavailable(Refusal):
    """The utility's SSO provider is unavailable. Nothing was changed."""

    kind = "unavailable"


class NoAnsattporten(Refusal):
    """The utility has not configured Ansattporten."""

    kind = "not_found"


class AnsattportenDenied(Refusal):
    """The login at Ansattporten was cancelled, or its result failed verification."""

    kind = "forbidden"
    keeps = True


class AnsattportenUnavailable(Refusal):
    """Ansattporten is unavailable or rejects the portal's client. Nothing was changed."""

    kind = "unavailable"


class AnsattportenNotLinked(Refusal):
    """No account is linked to the identity."""

    kind = "forbidden"
    keeps = True


class AnsattportenInUse(Refusal):
    """The identity is linked to another account."""

    keeps = True


class NotInRepresentedFirm(Refusal):
    """The user is not a member of the firm that they chose at Ansattporten."""

    kind = "forbidden"
    keeps = True


class FirmNotFound(Refusal):
    """The firm does not exist at this utility, or the caller may not access it."""

    kind = "not_found"


class UnknownUtility(Refusal):
    """No utility has this id."""

    kind = "not_found"


class FirmElsewhere(Refusal):
    """The organisation number cannot be changed: the firm is also registered at other utilities."""


class SameFirm(Refusal):
    """A firm cannot be merged into itself."""

    kind = "invalid"


class QualificationNotFound(Refusal):
    """The qualification does not exist for this firm or at this utility."""

    kind = "not_found"


class QualificationNotOpen(Refusal):
    """The qualification has already been verified or refused. Facts: `state`."""


class FirmNotOpen(Refusal):
    """The firm's status does not allow this operation. Facts: `status`."""


class FirmProfileChanged(Refusal):
    """The firm's profile or Enhetsregisteret data changed after the registrar loaded it."""


class NameNotWaiting(Refusal):
    """The requested firm name has been withdrawn, replaced or already decided."""


class ProfessionsNotWaiting(Refusal):
    """The requested professions have been withdrawn, replaced or already decided."""


class NotApprovedYet(Refusal):
    """The firm cannot send invitations until the utility has approved it."""


class OnHold(Refusal):
    """Sensitive operations are blocked for 24 hours after a mobile number change.

    Facts: `until`.
    """


class UserNotFound(Refusal):
    """The person is not a member of the firm or of the utility's staff."""

    kind = "not_found"


class LastAdministrator(Refusal):
    """The change would leave a firm or utility without an administrator who can log in."""


class OwnAccount(Refusal):
    """Administrators cannot apply this operation to their own account."""


class TwoPersonsNeeded(Refusal):
    """The user is also staff, so removing their lost phone needs two utility administrators."""


class InOtherFirms(Refusal):
    """The user also belongs to another firm, so only the utility can remove their lost phone."""


class ReleaseNotFound(Refusal):
    """No pending lost-phone request has this id at this utility."""

    kind = "not_found"


class AlreadyMember(Refusal):
    """The invited address already belongs to a member of the firm or staff."""


class InvitationNotFound(Refusal):
    """The invitation does not exist in the caller's firm or utility."""

    kind = "not_found"


class InvitationNotOpen(Refusal):
    """The invitation has already been accepted or withdrawn. Facts: `state`."""


class InvitationForAnother(Refusal):
    """The invitation was sent to an address other than the logged-in account's."""

    kind = "forbidden"


class AccountExists(Refusal):
    """The invited address already has an account, whose owner must log in to accept."""


class FactorNotFound(Refusal):
    """The caller has no such second factor."""

    kind = "not_found"


class FactorExists(Refusal):
    """The second factor is already set up and must be removed first."""


class LastFactor(Refusal):
    """The account's only second factor cannot be removed."""


class PasskeyRefused(Refusal):
    """The passkey response failed verification, or its challenge is invalid. The user may retry."""

    kind = "invalid"
    keeps = True


class PasskeyUnknown(Refusal):
    """No account has this passkey at this portal."""

    kind = "invalid"
    keeps = True


class PasskeyNeedsPassword(Refusal):
    """The passkey is valid, but counts as only one factor."""

    kind = "forbidden"
    keeps = True


class TooManyPasskeys(Refusal):
    """The account has reached the maximum number of passkeys. Facts: `most`."""


class WrongPassword(Refusal):
    """The current password is wrong."""

    kind = "invalid"
    keeps = True


class UnreadableFile(Refusal):
    """The import file cannot be read as a table. Facts: `why`, and `missing` columns."""

    kind = "invalid"


class NotAPicture(Refusal):
    """The uploaded logo is not a PNG, JPEG or WebP image."""

    kind = "invalid"


class NoSuchLogo(Refusal):
    """The utility has no logo with this name."""

    kind = "not_found"


class ExplanationMissing(Refusal):
    """The utility's text that explains two-factor login lacks the required bokmål version."""

    kind = "invalid"


class NoTraining(Refusal):
    """The installation has no training utility."""

    kind = "not_found"


class TooManyPractices(Refusal):
    """The user has started too many practice sandboxes. `retry_after` gives the time to wait."""

    kind = "too_many"


StepUpNeeded = refusal.StepUpNeeded
