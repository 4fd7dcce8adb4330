"""A duty officer handles an incident on a phone from the SMS link, and the wall board."""

from __future__ import annotations

import re
from functools import partial

import httpx
import pytest
from playwright.sync_api import Page, expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow
from tests.browser.maps import SIZES, canvas, has_mark, look
from tests.journeys.conftest import STAFF
from tests.journeys.phones import Phones
from tests.journeys.test_emergency_api import ON_CALL
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.waiting import until

PHONE = {"viewport": SIZES[0]}
WAY = (
    ("Mannskapet er på vei", "Mannskap på vei"),
    ("Mannskapet er framme", "Mannskap på stedet"),
    ("Vannet er stengt", "Vannet er stengt"),
    ("Reparasjonen er i gang", "Reparasjon pågår"),
    ("Vannet er på igjen", "Vannet er på"),
)


EAR = """
const Plain = window.AudioContext;
window.AudioContext = class extends Plain {
    get destination() {
        if (!window.ear) {
            window.ear = new AnalyserNode(this);
            window.ear.connect(super.destination);
        }
        return window.ear;
    }
};
window.tones = 0;
const start = OscillatorNode.prototype.start;
OscillatorNode.prototype.start = function (at) {
    window.tones += 1;
    start.call(this, at);
};
"""
"""Taps the page's audio output and counts its tones."""
LOUDNESS = """() => {
    const wave = new Float32Array(ear.fftSize);
    ear.getFloatTimeDomainData(wave);
    return Math.max(...wave.map(Math.abs));
}"""


def burst(testbed: Description, where: str, address: str) -> str:
    """Report a burst main with a live cable in the water; return the reference."""
    with Visitor(testbed, address=address) as passer_by:
        reported = passer_by.post(
            "/emergencies",
            {
                "place": {"address": where, "lat": 60.39292, "lon": 5.3221},
                "description": "Vannet spruter opp av veien",
                "severity": 1,
                "hazards": ["electricity", "undermining"],
                "reporter": {"name": "Kari Forbi", "phone": "+4790000077"},
            },
        )
    return str(reported["reference"])


def test_incident_is_handled_from_the_sms_to_the_handover_note(
    new_client: NewWindow, testbed: Description, phones: Phones
) -> None:
    where, seen = f"Nattveien {seeded.word(6)}", phones.ids(ON_CALL)
    reference = burst(testbed, where, "127.0.47.1")
    text = str(phones.next_to(ON_CALL, seen, holding=f"/hendelser/{reference}")["body"])
    link = next(word for word in text.split() if word.endswith(reference))

    duty = new_client("operator", **PHONE)
    page = duty.page
    page.goto(link)
    duty.log_in_here(*STAFF["duty"])
    assert page.url == link
    now = page.locator("#hendelse")
    expect(now.locator("p").first).to_contain_text("Fare: strøm, undergraving")
    canvas(page).scroll_into_view_if_needed()
    until(lambda: has_mark(page), what="the place on the map")
    look(page, "natt-1-meldt")
    duty.open("/hendelser")
    expect(page.locator("#hendelsesliste h2").first).to_be_in_viewport()
    page.goto(link)
    duty.press("Jeg tar den")
    expect(now).to_contain_text("Du har hendelsen")
    for button, state in WAY:
        now.get_by_role("button", name=button).click()
        expect(now.locator("header")).to_contain_text(state)
    page.get_by_label("Skriv i loggen").fill("Nabo på nr. 3 har vann igjen")
    duty.press("Legg til i loggen")
    expect(page.locator("#hendelse-logg")).to_contain_text("Nabo på nr. 3 har vann igjen")
    look(page, "natt-2-reparert")
    now.get_by_role("link", name="Lukk hendelsen").click()
    page.get_by_label("Hva var årsaken?").select_option(label="Lekkasje på stikkledning")
    page.get_by_label("Hva ble gjort?").fill("Skiftet anboringsklammer")
    page.get_by_role("button", name="Lukk hendelsen").click()
    expect(page.locator("main")).to_contain_text("Lukket.")
    page.locator("summary", has_text="Avslutt vakten").click()
    note = f"Alt rolig etter {where}"
    page.get_by_role("textbox", name="Vaktnotat").fill(note)
    duty.press("Lagre notatet")
    expect(page.locator("main .note")).to_contain_text(note)
    look(page, "natt-3-vaktbytte")
    duty.open(f"/hendelser/{reference}")
    expect(now).to_contain_text("Skiftet anboringsklammer")
    expect(now).to_contain_text("Lekkasje på stikkledning")


def test_steps_recorded_offline_arrive_in_order(
    new_client: NewWindow, testbed: Description
) -> None:
    reference = burst(testbed, f"Grøfteveien {seeded.word(6)}", "127.0.47.2")
    duty = new_client("operator", **PHONE)
    duty.log_in(*STAFF["duty"])
    page = duty.page
    until(lambda: page.goto(f"{duty.url}/hendelser/{reference}").ok, what="the incident")
    duty.press("Jeg tar den")
    expect(page.locator("#hendelse")).to_contain_text("Du har hendelsen")
    duty.press("Andre steg")
    unfolded = page.query_selector("#hendelse")
    with Visitor(testbed, "operator") as colleague:
        colleague.log_in(*STAFF["duty"])
        colleague.post(f"/operator/incidents/{reference}/log", {"text": "Naboen har ringt"})
    until(lambda: page.evaluate("part => !part.isConnected", unfolded), what="a refresh")
    expect(page.get_by_role("button", name="Vannet er stengt")).to_be_visible()
    page.context.set_offline(True)
    duty.press("Mannskapet er på vei")
    page.get_by_label("Skriv i loggen").fill("Stenger i kum 12")
    duty.press("Legg til i loggen")
    duty.press("Vannet er stengt")
    waiting = page.locator("#offline li")
    expect(waiting).to_have_text(["Mannskapet er på vei", "Legg til i loggen", "Vannet er stengt"])
    look(page, "natt-uten-dekning")
    page.evaluate("const now = Date.now; Date.now = () => now() + 600_000; undefined")
    posted = []
    page.on("request", lambda sent: posted.append(sent.post_data or ""))
    page.context.set_offline(False)
    newest = ["Vannet stengt", "Stenger i kum 12", "Mannskap sendt"]
    expect(page.locator("#hendelse-logg li")).to_contain_text(newest)
    expect(page.locator("#offline")).to_be_hidden()
    expect(page.get_by_label("Skriv i loggen")).to_have_value("")
    waits = re.findall(r"waited=(\d+)", " ".join(posted))
    assert [int(each) >= 600 for each in waits] == [True] * 3


def test_voicemail_of_an_unanswered_call_is_played_on_the_page(
    new_client: NewWindow, testbed: Description
) -> None:
    caller = seeded.mobile()
    with httpx.Client(base_url=testbed.sandbox_url, timeout=20) as outside:

        def is_recorded() -> bool:
            """Hang up each forwarded call, and then the caller's after the voicemail tone."""
            calls = outside.get("/api/messages", params={"kind": "call"}).json()
            for call in calls:
                if call["listening"] and own in (call["id"], call["parent"]):
                    outside.post("/api/hangup", json={"call": call["id"]})
                    return bool(call["id"] == own)
            return False

        own = outside.post("/api/ring", json={"from": caller}).json()["id"]
        until(is_recorded, what="the recording")
    with Visitor(testbed, "operator") as staff:
        staff.log_in(*STAFF["duty"])
        open_ones = partial(staff.get, "/operator/incidents", params={"open_only": True})
        [incident] = until(
            lambda: [i for i in open_ones()["items"] if i["reporter_phone"] == caller]
        )
        staff.post(f"/operator/incidents/{incident['reference']}/actions/ack")
    duty = new_client("operator", **PHONE)
    duty.log_in(*STAFF["duty"])
    with duty.page.expect_response(lambda answer: answer.url.endswith("del=logg")):
        duty.open(f"/hendelser/{incident['reference']}")
    player = duty.page.get_by_label("Hør opptaket")

    def is_played() -> bool:
        """Click the player's button and check that the recording has loaded."""
        player.click(position={"x": 27, "y": 27})
        return bool(player.evaluate("sound => sound.duration === 1"))

    until(is_played, what="the recording")
    look(duty.page, "opptak")


def is_stale_in_a_while(board: Page) -> bool:
    """Advance the clock 32 seconds; return whether the wall board shows its stale-data warning.

    One call is not always enough: a refresh that was in flight restarts the board's timer.
    """
    board.clock.run_for(32_000)
    return board.locator("#alder").is_visible()


@pytest.mark.parametrize("size", [0, 1])
def test_board_sorts_by_severity_and_shows_its_age_when_offline(
    new_client: NewWindow, testbed: Description, size: int
) -> None:
    window = new_client("operator", viewport=SIZES[size])
    window.log_in(*STAFF["duty"])
    page = window.page
    page.clock.install()
    window.open("/tavle")
    page.get_by_role("button", name="Slå på lyd").click()
    expect(page.get_by_role("button", name="Lyden er på")).to_be_visible()
    page.reload()
    page.keyboard.press("a")
    expect(page.get_by_role("button", name="Lyden er på")).to_be_visible()
    where = f"Tavleveien {seeded.word(6)}"
    burst(testbed, where, f"127.0.48.{size + 1}")
    first = page.locator("#tavle li").first
    expect(first).to_contain_text(where)
    expect(first).to_contain_text("Ingen har tatt hendelsen ennå")
    look(page, f"tavle-{size}")
    page.context.set_offline(True)
    until(partial(is_stale_in_a_while, page), what="the notice")
    expect(page.get_by_role("alert").first).to_contain_text("Sist oppdatert kl.")
    expect(page.get_by_role("alert").first).to_contain_text("Uten forbindelse.")
    expect(first).to_contain_text(where)
    page.context.set_offline(False)
    page.clock.run_for(40_000)
    expect(page.locator("#alder")).to_be_hidden()


def test_board_retains_its_content_after_the_session_ends(
    new_client: NewWindow, testbed: Description
) -> None:
    window = new_client("operator", viewport=SIZES[1])
    window.log_in(*STAFF["duty"])
    page = window.page
    where = f"Tavleveien {seeded.word(6)}"
    burst(testbed, where, "127.0.48.3")
    page.clock.install()
    window.open("/tavle")
    expect(page.locator("#tavle")).to_contain_text(where)
    page.context.clear_cookies()
    with page.expect_response(lambda answer: "/logg-inn?" in answer.url):
        until(partial(is_stale_in_a_while, page), what="the notice")
    expect(page.locator("#alder")).to_contain_text("Sist oppdatert kl.")
    expect(page.locator("#tavle")).to_contain_text(where)


def test_board_alarm_repeats_until_the_incident_is_acknowledged(
    new_client: NewWindow, testbed: Description
) -> None:
    window = new_client("operator", viewport=SIZES[1])
    window.log_in(*STAFF["duty"])
    page = window.page
    page.add_init_script(EAR)
    reference = burst(testbed, f"Tavleveien {seeded.word(6)}", "127.0.48.4")
    page.clock.install()
    window.open("/tavle")
    page.get_by_role("button", name="Slå på lyd").click()

    def tones_in_half_a_minute() -> int:
        before = page.evaluate("tones")
        page.clock.run_for(32_000)
        return page.evaluate("tones") - before

    until(lambda: tones_in_half_a_minute() and page.evaluate(LOUDNESS) > 0.1, what="the alarm")
    assert all(tones_in_half_a_minute() for _ in range(3))
    with Visitor(testbed, "operator") as duty:
        duty.log_in(*STAFF["duty"])
        for each in duty.get("/operator/incidents", params={"open_only": True})["items"]:
            if each["state"] == "reported":
                duty.post(f"/operator/incidents/{each['reference']}/actions/ack")
    untaken = page.locator(f'[data-untaken="{reference}"], [data-severity="1"][data-untaken]')
    until(lambda: page.clock.run_for(16_000) or not untaken.count(), what="a refreshed board")
    assert tones_in_half_a_minute() == 0


def shows_in_a_while(board: Page, where: str) -> bool:
    """Advance the clock by one refresh interval and check that the board shows the address."""
    board.clock.run_for(16_000)
    return where in board.locator("#tavle").inner_text()


def test_screen_without_a_login_shows_the_board_until_revoked(
    new_client: NewWindow, testbed: Description
) -> None:
    desk = new_client("operator", viewport=SIZES[1])
    desk.log_in(*STAFF["duty"], at="/skjermer")
    name = f"Vaktrommet {seeded.word(6)}"
    desk.page.get_by_label("Hvor henger skjermen?").fill(name)
    desk.press("Lag adresse til en skjerm")
    address = desk.page.get_by_label("Adressen til tavlen").input_value()
    look(desk.page, "skjermer")
    wall = new_client("operator", viewport=SIZES[1]).page
    wall.clock.install()
    wall.goto(address)
    for _ in range(2):
        where = f"Veggveien {seeded.word(6)}"
        burst(testbed, where, "127.0.48.5")
        until(partial(shows_in_a_while, wall, where), what=f"{where} on the wall")
    expect(wall.locator(".board a")).to_have_count(0)
    expect(wall.locator("#tavle")).to_contain_text("Vakt nå")
    look(wall, "skjerm")
    wall.goto(address.split("/tavle")[0] + "/hendelser")
    expect(wall).to_have_url(re.compile("/logg-inn"))
    desk.page.get_by_role("button", name=f"Avslutt {name}").click()
    wall.goto(address)
    expect(wall.locator("main")).to_contain_text("Denne skjermen er avsluttet")
