"""General domain errors of the cases service."""

from __future__ import annotations

from services.chassis.messages import Refusal


class CaseNotFound(Refusal):
    """The case does not exist, or belongs to another firm or utility; the error hides which."""

    kind = "not_found"


class CaseLost(CaseNotFound):
    """The case was created after a backup that has been restored; facts: `backup_at`, `at`."""


class NoSuchCaseType(Refusal):
    """The catalogue has no such type."""

    kind = "not_found"


class ActionNotOpen(Refusal):
    """The action is not allowed in the case's current state; facts: `action`, `status`,
    `reason`.
    """


class StaleVersion(Refusal):
    """The case was saved by someone else since it was read; facts: the current `version`, and `by`
    and `at` of that save.
    """


class InvalidForm(Refusal):
    """The form has unknown fields or values of the wrong type; `errors` lists them."""

    kind = "invalid"


class FormIncomplete(Refusal):
    """Required answers are missing from the form; `errors` lists them."""

    kind = "invalid"


class WarningsUnconfirmed(Refusal):
    """Some answers are probably mistakes; `errors` lists them, each with the facts `key` and
    `value`.
    """

    kind = "invalid"


class NotForYourProfession(Refusal):
    """The case type is restricted to other professions; facts: `professions`."""

    kind = "forbidden"


class QualificationMissing(Refusal):
    """A qualification that the case type requires is missing or has expired; facts: `needs`."""

    kind = "forbidden"


class TypeNotOpen(Refusal):
    """The case type opens later or has closed; facts: `opens_at`, `closes_at`."""


class DraftOutdated(Refusal):
    """The case type's form changed after the draft began; facts: the `version` to upgrade to."""


class FirmNotApproved(Refusal):
    """The firm may draft, but not submit before the utility has approved it."""

    kind = "forbidden"


class IntakeFrozen(Refusal):
    """A freeze window blocks the submission; facts: `ends_at`. The draft is retained."""


class UnknownItem(Refusal):
    """An answer refers to a deficiency item that is not open."""

    kind = "invalid"


class EmptyAnswer(Refusal):
    """An answer to a deficiency item needs a file or a reason."""

    kind = "invalid"


class AlreadyAnswered(Refusal):
    """A colleague has already answered these deficiency items; facts: their `numbers`."""

    kind = "conflict"


class DocumentNotReady(Refusal):
    """A document is unknown to the case or was rejected; facts: `document_id`."""

    kind = "invalid"


class NothingToRemove(Refusal):
    """The file cannot be removed: it was submitted, is used in the form, belongs to another user or
    no longer exists.
    """


class InstantPassed(Refusal):
    """The requested start time is in the past."""

    kind = "invalid"


class DateInThePast(Refusal):
    """The due date must be today or later."""

    kind = "invalid"


class BadInterval(Refusal):
    """An interval must end after it starts, and end in the future."""

    kind = "invalid"


class ConditionsMissing(Refusal):
    """A conditional approval needs at least one condition; a plain approval must have none."""

    kind = "invalid"


class OwnProposal(Refusal):
    """The user who proposed a decision may not also approve it."""

    kind = "forbidden"


class FreezeNotFound(Refusal):
    """No such freeze window at this utility."""

    kind = "not_found"


class FreezesOverlap(Refusal):
    """Another freeze window blocks the same action in that period; facts: its `starts_at` and
    `ends_at`.
    """


class NoSuchCaseworker(Refusal):
    """The utility has no caseworker with this id."""

    kind = "invalid"


class ViewNotFound(Refusal):
    """The user has no such saved view at this utility."""

    kind = "not_found"


class TooManyViews(Refusal):
    """The user has reached the limit on saved views; facts: `most` (the limit)."""


class LimitPassed(Refusal):
    """The processing deadline cannot be extended because it has passed or is not running."""


class BadExtension(Refusal):
    """An extended deadline must be later than the deadline already given to the firm."""

    kind = "invalid"


class ClosingNotAnnounced(Refusal):
    """The firm has not been warned that the case will be closed, or the notice period is still
    running.

    Facts: `closes_after`, which is None before the warning.
    """


class HandledByAnother(Refusal):
    """The case's caseworker is not the one the caller expected; facts: `name`, empty if
    unassigned.
    """


class NothingToAppeal(Refusal):
    """The case has no decision that can be appealed."""


class AppealElsewhere(Refusal):
    """The appeal action is not allowed in the appeal's current state; facts: `state`."""


class UnknownTarget(Refusal):
    """A deficiency item refers to a form field or file that the case does not have."""

    kind = "invalid"


class NothingPrepared(Refusal):
    """There is no draft deficiency letter to send."""


class NoSuchVersion(Refusal):
    """The draft never had this version."""

    kind = "not_found"


class CaseTypeInvalid(Refusal):
    """The case type is invalid or its version exists; facts: `faults`, each with its line
    number.
    """

    kind = "invalid"


class OwnerLinkInvalid(Refusal):
    """The link is unknown, expired or replaced. The three cannot be told apart."""

    kind = "not_found"


class ModuleOff(Refusal):
    """The utility has switched off the module that the request needs."""

    kind = "not_found"


class TooManyMeterLookups(Refusal):
    """The firm has looked up the meters of too many addresses in 24 hours."""

    kind = "too_many"


class MeterNotFound(Refusal):
    """The register has no such meter, or no such fact about it."""

    kind = "not_found"
