"""No page, chapter or message promises a module that is off, or SMS on a site without it."""

from __future__ import annotations

import re
from html import unescape

import pytest
import yaml

from deploy.local.paths import ROOT
from gateway.features.manual.manual import shipped_manual
from gateway.settings import gateway_settings
from gateway.ui.manual.shipped import shipped_chapter
from services.cases.contract.operations.rules import SetRules
from services.chassis.i18n import LANGUAGES
from services.chassis.messages.modules import MODULES
from services.identity.contract.operations.utilities import SetModules
from tests.journeys.test_modules import LINK, VARYING

PROMISES = {
    "duty_centre": r"vaktsentral|duty centre|akutte meldinger:|melde noe akutt"
    r"|\(/hendelser|\(/akutt|tatt av vakten|ser også hendelsene|vakten til hendelsene",
    "orders": r"bestiller de(?:re)? (?:fr[aå]|det på) sak|bestiller arbeid"
    r"|order work on|place an order on|må bestille før|what to order"
    r"|bestillinger (?:per|og)|bestilling planlagt|bomtur|stenging og påsetting|til dagens jobber",
    "seminars": r"fagdag|seminar",
    "news": r"nyhetene|nyhenda|\(/nyheter",
    "practice": r"\(/oving",
    "fees": r"ser du dem i katalogen",
    "address_alerts": r"varsel om va[nt]net|water alerts",
    "problem_reports": r"meld ei?n feil|feil du melder|report a problem",
    "owner_links": r"\(/oppsett/eier|lenke til eieren",
    "staff_cases": r"\(/ny-sak",
    "repair_orders": r"\(/nytt-palegg",
    "meters": r"målerregister|\(/malere",
    "sms": r"(?<!ikke )\bSMS",
}
"""Words with which a text offers each feature."""
ABOUT_FEATURES = re.compile(
    r"/(oppsett/(moduler|personvern)|utviklere|nytt|ordlyd/|hjelp/(ta-i-bruk|feilmeldinger)|kontakt"
    r"|sporing|drift$|min-side/sikkerhet($|/hendelser))"
)
"""Pages that describe the product, or show history or the utility's own text."""
SECURITY = [f"/min-side/sikkerhet/{each}" for each in ("app", "koder", "passnokler", "passord")]
MARKUP = re.compile(r"<template.*?</template>|<div[^>]* hidden>.*?</div>|<[^>]*>", re.DOTALL)


def promises(text, off):
    pattern = "|".join(PROMISES[each] for each in off)
    return re.findall(rf".{{0,40}}(?:{pattern}).{{0,20}}", text, re.IGNORECASE)


@pytest.mark.parametrize("off", [*MODULES, "sms"])
def test_the_manual_promises_nothing_that_is_missing(off):
    missing = frozenset({off, "duty_centre"} if off == "sms" else {off})
    found = [
        f"{chapter.slug} {language}: {each}"
        for portal in ("contractor", "operator")
        for language in LANGUAGES
        for chapter in shipped_manual(portal, language, missing).listed
        for each in promises(chapter.text, [off]) + re.findall(r"\[\[|\]\]", chapter.text)
        if not ABOUT_FEATURES.match(f"/hjelp/{chapter.slug}")
    ]
    assert not found, "\n".join(found)


OWN_MESSAGES = {
    "duty_centre": (
        "incident",
        "test_alarm",
        "urgent",
        "emergency",
        "on_call",
        "duty",
        "sms_blocked",
    ),
    "seminars": ("seminar",),
    "address_alerts": ("public_notice", "address_alert"),
    "sms": (),
}
"""How the names of a feature's own messages begin. They are not sent while it is off."""


@pytest.mark.parametrize("off", [*MODULES, "sms"])
def test_no_other_features_message_or_letter_promises_what_is_missing(off):
    own = OWN_MESSAGES.get(off, ()) + (OWN_MESSAGES["duty_centre"] if off == "sms" else ())
    channels = ["email"] if off == "sms" else ["email", "sms"]
    texts = {
        file: str([*map(yaml.safe_load(file.read_text()).get, channels)])
        for file in (ROOT / "services/notify/delivery/messages").glob("*/??.yaml")
        if not file.parent.name.startswith(own)
    }
    texts |= {
        x: x.read_text() for x in ROOT.glob("services/documents/letters/texts/*/letters.yaml")
    }

    assert len(texts) > 300
    found = [f"{file}: {each}" for file, text in texts.items() for each in promises(text, [off])]
    assert not found, "\n".join(found)


def test_no_shipped_condition_tells_a_firm_to_order_in_the_portal():
    texts = (ROOT / "services/cases/catalogue/starting_texts/condition.yaml").read_text()

    assert not re.findall(r"(?i)(?:bestill|order).*(?:i portalen|in the portal)", texts)


def crawl(town, who):
    """Yield the path and the text of one page of each kind that the user can reach."""
    queue, seen = ["/", "/logg-inn", "/min-side", "/hjelp", *SECURITY], set()
    for path in queue:
        kind = VARYING.sub("", path)
        # Entering practice starts a background task, which would run during later tests.
        if kind in seen or ABOUT_FEATURES.match(path) or path.startswith("/oving"):
            continue
        seen.add(kind)
        page = town.get(who, path)
        if page.is_redirect and page.headers["location"].startswith("/"):
            queue.append(page.headers["location"])
        elif page.is_success and "<main" in page.text:
            links = map(unescape, LINK.findall(page.text))
            queue += [each for each in links if not each.startswith(("/static/", "/api/"))]
            yield path, " ".join(unescape(MARKUP.sub(" ", page.text)).split())


@pytest.mark.parametrize(
    "off", [MODULES, *((each,) for each in MODULES), ("sms", "duty_centre")], ids="+".join
)
def test_no_page_promises_what_is_missing(life, monkeypatch, off):
    life.others.call(SetModules(off=[each for each in off if each in MODULES]))
    if "sms" in off:
        monkeypatch.setitem(vars(gateway_settings()), "telephony", "none")
    pages = [(who, *page) for who in ("", "a", "staff") for page in crawl(life.town, who)]

    assert len(pages) > 150
    found = {f"{who} {path}: {x}" for who, path, text in pages for x in promises(text, off)}
    assert not found, "\n".join(sorted(found))


def test_the_manual_lists_only_the_chapters_of_offered_case_types(life):
    assert 'href="/hjelp/paslipp-fett"' in life.town.get("a", "/hjelp").text
    life.others.call(SetRules(not_offered=["PASL-FETT"]))

    contents = life.town.get("a", "/hjelp").text
    assert ('/hjelp/paslipp-fett"' in contents, '/hjelp/paslipp-olje"' in contents) == (False, True)


def test_a_chapter_about_several_case_types_leaves_out_those_that_are_not_offered(life):
    life.others.call(SetRules(not_offered=["DISP", "VANNPOST"]))

    text = life.town.shown("/hjelp/under-saken", "a") + life.town.shown("/hjelp/tilknytning", "a")
    offered = ("Reviderte planer", "Dispensasjon", "Midlertidig tilknytning", "Brannhydranter")
    assert [each in text for each in offered] == [True, False, True, False]


@pytest.mark.parametrize(
    ("code", "slug", "text"),
    [("SAN", "tilknytning", "bunnledningsplan"), ("VMAL", "vannmaler", "på startsiden")],
)
def test_a_shared_chapter_leaves_out_its_main_case_type_too(life, code, slug, text):
    assert text in life.town.shown(f"/hjelp/{slug}", "a")
    life.others.call(SetRules(not_offered=[code]))

    assert text not in life.town.shown(f"/hjelp/{slug}", "a")


@pytest.mark.parametrize(
    "path", ["/oppsett/vedtak", "/oppsett/eier", "/journal/offentlig", "/kassasjon"]
)
def test_settings_still_list_a_case_type_that_is_switched_off(life, path):
    life.others.call(SetRules(not_offered=["MIDL"]))

    assert 'value="MIDL"' in life.town.get("staff", path).text


def test_a_standard_text_opens_although_its_case_type_is_switched_off(life):
    life.others.call(SetRules(not_offered=["PASL-FETT"]))

    assert life.town.get("staff", "/standardtekster/basis-grease").status_code == 200


def test_staff_can_register_an_appeal_although_firms_are_not_offered_its_form(life):
    life.approve()
    life.others.call(SetRules(not_offered=["KLAGE"]))

    assert life.town.get("staff", f"/ny-sak/KLAGE?sak={life.case.number}").status_code == 200
    life.others.register("KLAGE", 0, followed_case=life.case.number)
    assert life.others.reload(life.case).appeal


def test_copying_a_case_whose_type_is_off_says_so_and_lists_the_others(life):
    life.others.call(SetRules(not_offered=["SAN"]))
    page = life.town.post("/saker/ny", {"type": "SAN", "copy_of": life.case.case_id}, who="a").text

    assert ("tilbys ikke lenger" in page, "/katalog/RORM" in page) == (True, True)


def test_the_paper_form_names_no_price_while_fees_are_off(life):
    assert "prisen" in life.town.shown("/ny-sak/SAN")
    life.others.call(SetModules(off=["fees"]))
    assert "prisen" not in life.town.shown("/ny-sak/SAN")


@pytest.mark.parametrize(
    ("feature", "data"),
    [
        ("sms", "mobilnummer"),
        ("staff_cases", "på papir"),
        ("owner_links", "eieren svarer"),
        ("repair_orders", "Pålegg"),
    ],
)
def test_the_privacy_statement_lists_a_features_data_only_while_it_is_on(feature, data):
    on, off = (shipped_chapter("personvern", "nb", frozenset(x)).text for x in ([], [feature]))

    assert (data in on, data in off) == (True, False)
