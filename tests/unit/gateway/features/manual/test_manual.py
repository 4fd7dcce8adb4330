"""The user manual: search, links and context-sensitive help."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from httpx import AsyncClient

from gateway.features.manual.manual import shipped_manual
from gateway.features.manual.search import Hit
from gateway.settings import Portal
from gateway.ui.manual.chapter import Chapter
from gateway.ui.manual.shipped import FOLDER, section_for_route, shipped_chapter
from services.chassis.i18n import LANGUAGES, Language
from tests.browser.walk import NOT_PAGES
from tests.support.pages import served

PORTALS: tuple[Portal, ...] = ("contractor", "operator")
EXPLAIN_THEMSELVES = {
    "/hjelp",
    "/hjelp/{slug}",
    "/tilgjengelighet",
    "/personvern",
    "/uten-nett",
    "/offentlig-journal",
}
MAX_BYTES_OF_PICTURES = 1_000_000
LINK = re.compile(r"\]\((/[^)]*)\)")
ASKED: dict[tuple[Portal, Language], dict[str, str]] = {
    ("contractor", "nb"): {
        "hvordan bestiller jeg vannstenging": "bestille#steng-eller-apne-vannet",
        "stenge vannet": "bestille#steng-eller-apne-vannet",
        "vanstengning": "bestille#steng-eller-apne-vannet",
        "hvordan avbestiller jeg": "bestille#endre-eller-avbestill",
        "glemt passordet mitt": "innlogging#glemt-passord",
        "får ikke kode på sms": "innlogging#far-du-ikke-koden",
        "jeg har mistet mobilen": "innlogging#mistet-telefonen",
        "hvordan registrerer jeg firmaet": "kom-i-gang#registrer-foretaket",
        "legge til en ny ansatt": "brukere#legg-til-en-kollega",
        "når får vi svar på søknaden": "finne-saker#nar-far-vi-svar",
        "hva er et mangelbrev": "mangelbrev",
        "hvor leverer jeg ferdigmelding": "arbeidet#meld-arbeidet-ferdig",
        "sluttdokumentasjon": "arbeidet#send-sluttdokumentasjonen",
        "melde fra om oppstart av arbeidet": "arbeidet#meld-oppstart",
        "snakke med saksbehandler": "skrive-til-oss#send-en-beskjed",
        "klage på vedtaket": "under-saken#klage-og-omgjoring",
        "klagefrist": "under-saken#klage-og-omgjoring",
        "vannlekkasje i veien": "akutt",
        "bytte vannmåler": "vannmaler",
        "kart over ledningene": "ledningskart",
        "melde oss på kurs": "fagdager",
        "slette brukeren min": "varsler#se-eller-slett-det-vi-har-om-deg",
        "for mange e-poster": "varsler#velg-hvordan-du-far-beskjed",
        "sosi fil feil": "vedlegg#innmaling",
        "rørlegermelding": "rorleggermelding",
        "jeg trenger å få satt på vannet igjen": "bestille#steng-eller-apne-vannet",
        "hva koster det": "kom-i-gang#hva-koster-det",
        "webhook": "egne-programmer#webhooks",
        "uten dekning": "pa-telefonen#uten-dekning",
        "slette utkast": "sende-inn#slett-et-utkast",
        "installere appen": "pa-telefonen#installer-appen",
        "trekke søknaden": "under-saken#trekk-en-sak",
    },
    ("contractor", "nn"): {
        "korleis bestiller eg vasstenging": "bestille#steng-eller-apne-vannet",
        "gløymt passord": "innlogging#glemt-passord",
        "kva tid får vi svar": "finne-saker#nar-far-vi-svar",
    },
    ("contractor", "en"): {
        "how do I order a water shut-off": "bestille#steng-eller-apne-vannet",
        "I forgot my password": "innlogging#glemt-passord",
        "add a colleague": "brukere#legg-til-en-kollega",
    },
    ("operator", "nb"): {
        "finne saken med arkivnummer": "sok#dette-finner-soket",
        "hvordan sender jeg mangelbrev": "saksbehandling#gangen-i-en-sak",
        "skrivefeil i vedtaket": "saksbehandling#rett-en-feil-i-vedtaket",
        "hva er journalført i dag": "dokumenter#journalen-pa-tvers-av-saker",
        "hvem godkjenner når sjefen har ferie": "saksbehandling#nar-en-godkjenner-er-borte",
        "skjule et dokument for foretaket": "dokumenter#skjerm-et-dokument",
        "gi saken til en kollega": "finne-i-koen#flytt-eller-fordel-en-sak",
        "bytte vakt": "vaktplan#vaktplanen",
        "godkjenne et nytt foretak": "foretak#godkjenn-eller-avsla",
        "legge inn ny ansatt": "ansatte#inviter-en-kollega",
        "kokevarsel": "driftsmeldinger",
        "planlegge nedetid": "nedetid",
        "hvem har lest dokumentet": "sporing",
    },
}
"""Search queries and the section that must rank first for each."""


def address(hit: Hit) -> str:
    """Return the hit as `chapter#heading`."""
    return f"{hit.chapter.slug}#{hit.place.anchor}".rstrip("#")


def chapters(portal: Portal) -> Iterator[Chapter]:
    for language in LANGUAGES:
        yield from shipped_manual(portal, language).chapters.values()


def places(portal: Portal) -> set[str]:
    """Return every chapter and heading of a portal's manual."""
    return {
        f"{chapter.slug}#{place.anchor}".rstrip("#")
        for chapter in shipped_manual(portal, "nb").chapters.values()
        for place in chapter.places
    }


@pytest.mark.parametrize(("portal", "language"), ASKED)
def test_natural_question_ranks_its_answer_first(portal: Portal, language: Language) -> None:
    manual = shipped_manual(portal, language)
    found = {
        requested: [address(hit) for hit in manual.search(requested)]
        for requested in ASKED[portal, language]
    }
    wrong = {
        requested: found[requested][:3]
        for requested, answer in ASKED[portal, language].items()
        if found[requested][:1] != [answer]
    }
    assert wrong == {}


@pytest.mark.parametrize("asked", ["", "hvordan", "parkeringskort", "???", "x" * 200])
def test_unrelated_query_finds_nothing(asked: str) -> None:
    assert shipped_manual("contractor", "nb").search(asked) == []


@pytest.mark.parametrize("portal", PORTALS)
def test_every_screen_links_to_an_existing_help_section(portal: Portal) -> None:
    known = places(portal)
    screens = served(portal) - NOT_PAGES.keys() - EXPLAIN_THEMSELVES
    assert len(screens) > 50
    lost = {route: section_for_route(portal, route) for route in sorted(screens)}
    assert {route: place for route, place in lost.items() if place not in known} == {}


def test_form_route_uses_the_help_section_of_its_page() -> None:
    assert (
        section_for_route("contractor", "/saker/{case_id}/bestill") == "bestille#slik-bestiller-du"
    )
    assert section_for_route("contractor", "/bestillinger/{order_id}/{move}").startswith(
        "bestille#"
    )
    assert section_for_route("contractor", "") == ""


@pytest.mark.parametrize("portal", PORTALS)
def test_manual_has_no_broken_links(portal: Portal) -> None:
    routes = [re.compile(re.sub(r"\{\w+\}", "[^/]+", route)) for route in served(portal)]
    known = {f"/hjelp/{place}" for place in places(portal)}
    broken = {
        f"{chapter.slug}: {link}"
        for chapter in chapters(portal)
        for link in LINK.findall(chapter.text)
        if link not in known
        and (
            link.startswith("/hjelp/")
            or not any(route.fullmatch(link.partition("?")[0]) for route in routes)
        )
    }
    assert broken == set()


def test_heading_anchors_are_the_same_in_all_languages() -> None:
    for portal in PORTALS:
        for slug, chapter in shipped_manual(portal, "nb").chapters.items():
            for language in LANGUAGES:
                other = shipped_chapter(slug, language)
                assert [*other.anchors.values()] == [*chapter.anchors.values()], (slug, language)


def test_pictures_exist_are_used_and_are_small() -> None:
    files = {file.stem: file.stat().st_size for file in (FOLDER / "pictures").glob("*")}
    shown = {name for portal in PORTALS for each in chapters(portal) for name in each.pictures}
    assert shown == files.keys()
    assert sum(files.values()) < MAX_BYTES_OF_PICTURES


@pytest.mark.anyio
async def test_manual_can_be_read_searched_and_reached_from_a_page(client: AsyncClient) -> None:
    page = (await client.get("/katalog", headers={"Accept-Language": "en"})).text
    place = "/hjelp/sende-inn#finn-riktig-skjema"
    assert f'<a href="{place}">' in page
    chapter = await client.get("/hjelp/sende-inn", headers={"Accept-Language": "en"})
    assert '<h2 id="finn-riktig-skjema">Find the right form</h2>' in chapter.text
    assert "which form" not in chapter.text, "words to search with are not read"
    requested = {"q": "hvordan bestiller jeg vannstenging"}
    answer = "/hjelp/bestille#steng-eller-apne-vannet"
    hits = (await client.get("/hjelp", params=requested)).text
    assert re.findall(r'class="cover" href="([^"]+)"', hits)[0] == answer
    [first, *_] = (await client.get("/api/v1/manual", params=requested)).json()["items"]
    assert (first["address"], first["heading"]) == (answer, "Steng eller åpne vannet")
    reported = (await client.get(f"/api/v1/manual/{first['slug']}")).json()
    assert reported["title"] == "Bestill arbeid av oss"
    assert (await client.get("/api/v1/manual/saksbehandling")).status_code == 404, "staff's"


def test_parts_for_the_users_roles_come_first() -> None:
    manual = shipped_manual("operator", "nb")
    roles = frozenset({"editor"})
    with_roles = [part for part in manual.parts_for(roles) if part.roles]
    assert "editor" in with_roles[0].roles
