"""How notify refuses."""

from __future__ import annotations

from services.chassis.messages import Refusal, RoleMissing


class IncidentNotFound(Refusal):
    """No such incident at this utility."""

    kind = "not_found"


class NewsNotFound(Refusal):
    """No such post, or not published."""

    kind = "not_found"


class ManualChapterNotFound(Refusal):
    """The utility has no text of its own there."""

    kind = "not_found"


class PublicFileNotFound(Refusal):
    """No such picture or attachment at this utility, or not on that page."""

    kind = "not_found"


class NewsReaderNotFound(Refusal):
    """The link belongs to no address that has or wants news by mail."""

    kind = "not_found"


class IssueNotFound(Refusal):
    """No such report of the portal itself at this utility."""

    kind = "not_found"


class IssueJoined(Refusal):
    """It says the same as another report, which is answered for both; facts: `into`."""


class DeliveryNotFound(Refusal):
    """No such message at this utility."""

    kind = "not_found"


class NotSentAgain(Refusal):
    """It arrived, was sent again, or holds a code or a link that is over."""


class MessageNotFound(Refusal):
    """The portal sends no such message."""

    kind = "not_found"


class SlugTaken(Refusal):
    """Another post has this address."""


class TextMissing(Refusal):
    """Bokmål is always written; facts: `field`."""

    kind = "invalid"


class ContactUnreachable(Refusal):
    """A contact point without a way to reach it; facts: `purpose`."""

    kind = "invalid"


class EmergencyNumberStays(Refusal):
    """The duty centre's number is never taken away."""


class ContactNotFound(Refusal):
    """The utility has no contact point for that."""

    kind = "not_found"


class IncidentMovedOn(Refusal):
    """The incident has come too far for that, or is closed; facts: `state`."""


class ColleagueNotFound(Refusal):
    """Nobody of the duty centre with a known mobile."""

    kind = "not_found"


class NotToBeJoined(Refusal):
    """Only two open incidents can be joined."""


class PublicNoticeNotFound(Refusal):
    """No such public notice at this utility, or not published."""

    kind = "not_found"


class PublicNoticeMisplaced(Refusal):
    """It does not follow from what was told last of the matter."""


class PublicNoticeOvertaken(Refusal):
    """Somebody has changed it, or told something else of the matter, since it was read."""


class SecondPersonNeeded(Refusal):
    """Whoever wrote it cannot release it: people's health depends on it."""

    kind = "forbidden"


class BadInterval(Refusal):
    """It must end after it starts, and end in the future."""

    kind = "invalid"


class NotADutyOfficer(Refusal):
    """Somebody is no duty officer at this utility, or has no mobile."""

    kind = "invalid"


class RosterEntryNotFound(Refusal):
    """No such rotation, override or swap at this utility, or it is over."""

    kind = "not_found"


class ShiftNotHeld(Refusal):
    """The shift is somebody else's, all of it or a part."""


class CriticalIsCalled(Refusal):
    """A critical incident is called about at every step, never only texted."""

    kind = "invalid"


class NoMobileKnown(Refusal):
    """There is no mobile to ring."""


class SeminarNotFound(Refusal):
    """No such seminar at this utility, or not published; or it has no such slot."""

    kind = "not_found"


class SeminarOver(Refusal):
    """What has been held, or called off, is not called off."""


class SeminarNotHeld(Refusal):
    """It is thanked for, and talked about, when it is over, with those who were there."""


class RemarkNotFound(Refusal):
    """Nobody has said that at this seminar, or it is settled."""

    kind = "not_found"


class SlotInUse(Refusal):
    """Firms have signed up for the slot that is to be taken away; facts: `slot`."""


class ApprovedFirmsOnly(Refusal):
    """The utility has not approved the firm."""


class SlotForOthers(Refusal):
    """The slot is for other professions; facts: `professions`."""


class InvitationLinkUnknown(Refusal):
    """Nobody was sent a link like that to end invitations with."""

    kind = "not_found"


class SignUpClosed(Refusal):
    """The day to answer has passed, or the slot has begun."""


class SlotFull(Refusal):
    """A firm with seats wants more than there are; it keeps those it has. Facts: `free`."""


class NotPractising(Refusal):
    """Only what a practice would have sent is shown."""

    kind = "forbidden"


NotYourTask = RoleMissing
"""Deprecated name."""
