"""Translated labels for sent messages and delivery errors on the operations page."""

from __future__ import annotations

from gateway.platform.texts import texts
from gateway.ui.audit_labels import tag_label
from services.chassis.i18n import Language
from services.notify.contract.telephony import is_blocked_by_recipient

WITH_CODE = ("smtp", "oauth", "twilio", "vonage", "sveve", "provider")
"""Prefixes of delivery errors that carry a provider's code, which is shown for troubleshooting."""


def sent_message(key: str, language: Language) -> str:
    """Return a message type's label, falling back to the audit log's label for its event."""
    return _or_itself(f"sent_message.{key}", tag_label(key, language), language)


def problem(error: str, language: Language) -> str:
    """Return the translated reason for a failed delivery or a stalled event.

    Exception class names are left as they are, so that they can be searched for in the logs.
    """
    if is_blocked_by_recipient(error):
        return texts().text("delivery_problem.blocked", language)
    name, _, code = error.partition(" ")
    if name in WITH_CODE and code:
        return texts().text(f"delivery_problem.{name}", language, code=code)
    slug = error.partition(":")[0].replace(" ", "_")
    return _or_itself(f"delivery_problem.{slug}", error, language)


def _or_itself(key: str, otherwise: str, language: Language) -> str:
    """Return the translation, or `otherwise` for a key that this release does not have."""
    return texts().text(key, language) if texts().has(key, language) else otherwise
