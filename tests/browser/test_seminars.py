"""A seminar from invitation and sign-up to thanks and feedback.

The seminar has 150 seats and two sessions: 08:00-11:00 for plumbers and contractors, and
12:30-15:30 for consultants. Sign-up closes on the Friday before.
"""

from __future__ import annotations

from datetime import date, timedelta

from playwright.sync_api import expect

from services.chassis import clock
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import SIZES, look
from tests.journeys.conftest import FIRM_ADMIN, OTHER_FIRM, STAFF
from tests.journeys.phones import Phones
from tests.support import seeded

PROGRAMME = "08:00; Velkommen; Geir Godkjenner\n08:30; Portalen i teori og praksis"


def test_a_seminar_from_its_invitation_to_its_last_answer(
    new_client: NewWindow, phones: Phones
) -> None:
    title = f"Fagdag {seeded.word(6)}"
    editor = new_client("operator", viewport=SIZES[1])
    editor.log_in(*STAFF["editor"])
    slug = plan(editor, title)
    invite(editor, phones, title)

    plumber, contractor = new_client(viewport=SIZES[0]), new_client(viewport=SIZES[1])
    plumber.log_in(*FIRM_ADMIN, at="/fagdager")
    look(plumber.page, "seminars")
    plumber.page.get_by_role("link", name=title).click()
    afternoon = plumber.page.locator("section", has_text="12:30–15:30")
    expect(afternoon).to_contain_text("for andre fagområder")
    sign_up(plumber, 98, question="Hva med vannmålere?")
    expect(plumber.page.locator("main")).to_contain_text("påmeldt med 98 personer")
    look(plumber.page, "seminar")
    contractor.log_in(*OTHER_FIRM, at=f"/fagdager/{slug}")
    sign_up(contractor, 4)
    expect(contractor.page.locator("main")).to_contain_text("nummer 1 på ventelisten")
    before = phones.ids(OTHER_FIRM[1])
    plumber.press("Endre påmeldingen")
    plumber.page.get_by_label("Hvor mange kommer").fill("50")
    plumber.press("Lagre")
    assert "Dere har fått plass" in phones.next_to(OTHER_FIRM[1], before, holding=title)["body"]
    contractor.page.reload()
    expect(contractor.page.locator("main")).to_contain_text("påmeldt med 4 personer")

    count_attendance(new_client("operator", viewport=SIZES[0]), slug)
    set_day(editor, slug, clock.today() - timedelta(days=1))
    editor.page.get_by_label("Noen ord til dem som kom").fill("Takk for en fin dag.")
    look(editor.page, "seminar-held")
    editor.press("Send takk")
    plumber.page.reload()
    expect(plumber.page.locator("main")).to_contain_text("50 deltok")
    plumber.page.get_by_label("Svært nyttig").check()
    look(plumber.page, "seminar-feedback")
    plumber.press("Send")
    answer(editor, "De bestilles i portalen.")
    outsider = new_client(viewport=SIZES[0])
    outsider.open(f"/fagdager/{slug}")
    outsider.page.get_by_text("Hva med vannmålere?").click()
    expect(outsider.page.get_by_text("De bestilles i portalen.")).to_be_visible()


def invite(editor: Window, phones: Phones, title: str) -> None:
    """Publish the seminar and invite the firms it targets."""
    look(editor.page, "seminar-draft")
    editor.press("Publiser og åpne for påmelding")
    mailbox = "post@entreprenor.example"
    before = phones.ids(mailbox)
    expect(editor.page.locator("main")).to_contain_text("er ikke invitert ennå")
    editor.press("Send invitasjon på e-post")
    assert "Siste dag for påmelding" in phones.next_to(mailbox, before, holding=title)["body"]


def sign_up(firm: Window, headcount: int, question: str = "") -> None:
    """Sign up for the first slot that is open to the firm."""
    firm.press("Meld på")
    firm.page.get_by_label("Hvor mange kommer").fill(f"{headcount}")
    firm.page.get_by_label("Spørsmål på forhånd").fill(question)
    look(firm.page, "seminar-sign-up")
    firm.press("Meld på")


def count_attendance(phone: Window, slug: str) -> None:
    """Record with one click that a firm attended with its registered headcount."""
    phone.log_in(*STAFF["editor"], at=f"/fagdager/{slug}/oppmote")
    phone.page.get_by_role("button", name="Registrer Antall fra Fjordby Rør AS").click()
    expect(phone.page.locator("main")).to_contain_text("50 av 54 er her")
    look(phone.page, "seminar-attendance")


def answer(editor: Window, text: str) -> None:
    """Publish an answer to the question asked at sign-up."""
    editor.press("Innspill")
    editor.page.get_by_role("link", name="Svar Fjordby Rør AS").first.click()
    editor.page.get_by_role("textbox", name="Svar").fill(text)
    editor.page.get_by_label("Vis spørsmålet og svaret").check()
    editor.press("Send svaret")
    look(editor.page, "seminar-remarks")


def plan(editor: Window, title: str) -> str:
    """Create the seminar through the editor's form and return its slug."""
    editor.open("/fagdager/ny")
    editor.press("Del dagen i enda en pulje")
    look(editor.page, "seminar-form")
    day = clock.today() + timedelta(days=35)
    texts = {
        "title.nb": title,
        "about.nb": "Opplæring i portalen.",
        "day": day.isoformat(),
        "answer_by": (day - timedelta(days=4)).isoformat(),
        "venue.name": "Møterommet ved vannet",
        "slots.0.starts": "08:00",
        "slots.0.ends": "11:00",
        "slots.0.capacity": "100",
        "slots.0.programme": PROGRAMME,
        "slots.1.starts": "12:30",
        "slots.1.ends": "15:30",
        "slots.1.capacity": "50",
    }
    for name, value in texts.items():
        editor.page.fill(f'[name="{name}"]', value)
    for slot, profession in ((0, "rorlegger"), (0, "entreprenor"), (1, "konsulent")):
        editor.page.check(f'[name="slots.{slot}.professions"][value={profession}]')
    editor.press("Se hvordan den blir")
    expect(editor.page.get_by_role("heading", level=1)).to_have_text(title)
    return editor.page.url.rpartition("/")[2]


def set_day(editor: Window, slug: str, day: date) -> None:
    """Move the seminar's dates, instead of advancing the clock by five weeks."""
    editor.open(f"/fagdager/{slug}/endre")
    for name in ("day", "answer_by"):
        editor.page.fill(f"[name={name}]", day.isoformat())
    editor.press("Se hvordan den blir")
    expect(editor.page.locator("main")).to_contain_text("Avholdt")
