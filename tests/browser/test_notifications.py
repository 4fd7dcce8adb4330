"""Users set notification preferences, and staff preview the message templates."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import FIRM_ADMIN, STAFF


def test_user_sets_notification_preferences(new_client: NewWindow) -> None:
    person = new_client(viewport=SIZES[0])
    person.log_in(*FIRM_ADMIN, at="/min-side/varsler")
    page = person.page
    gathered = page.get_by_role("checkbox", name="Samlet").first
    was = gathered.is_checked()
    look(page, "notifications-390")
    gathered.set_checked(not was)
    person.press("Lagre")
    page.reload()
    expect(gathered).to_be_checked(checked=not was)
    gathered.set_checked(was)
    person.press("Lagre")


def test_staff_preview_messages_in_each_language(new_client: NewWindow) -> None:
    staff = new_client("operator", viewport=SIZES[1])
    staff.log_in(*STAFF["caseworker"], at="/meldinger")
    look(staff.page, "messages-1280")
    staff.open("/meldinger/duty_reminder")
    expect(staff.page.locator("main h2")).to_have_text(["Bokmål", "Nynorsk", "English"])
    look(staff.page, "message-1280")
