"""The topics by which message templates are listed for staff."""

from __future__ import annotations

from services.notify.contract.types.deliveries import MessageTopic

_PREFIXES: dict[MessageTopic, tuple[str, ...]] = {
    "orders": ("order_", "inspection_", "turn_on_", "urgent_order_", "application_owed"),
    "completion": ("documentation_", "part_", "duty_"),
    "duty": (
        "incident",
        "restore_check_notices",
        "restore_with_notices",
        "shift_",
        "sms_blocked",
        "swap_",
        "test_",
        "report_received",
        "report_taken",
        "report_closed",
        "text_answer",
    ),
    "publishing": ("news_", "seminar_", "public_notice", "notice_waits", "notice_still_waits"),
    "firms": ("firm_", "qualification_", "registration_", "standing_", "suspension_"),
    "accounts": (
        "api_key_",
        "device_",
        "enrolment_",
        "factor_",
        "inactivity_",
        "invitation_",
        "login_",
        "mobile_",
        "password_",
        "phone_",
        "recovery_",
        "restore_to_review",
        "staff_",
        "successor_",
        "step_up_",
        "webhook_",
    ),
    "portal": ("freeze_", "exemption_", "issue_", "mail_", "digest"),
}


def topic_of(key: str) -> MessageTopic:
    """Return a template's topic by the prefix of its key; `cases` if no other topic claims it."""
    return next((topic for topic, each in _PREFIXES.items() if key.startswith(each)), "cases")
