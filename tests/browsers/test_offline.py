"""Work without a connection in WebKit, whose automated sessions are private, like a private tab."""

from __future__ import annotations

import pytest

from tests.browser.test_incident_photos import fill_report
from tests.browsers.https import BAD_GATEWAY, NO_SIGNAL
from tests.browsers.test_main_job import Window, log_in, pytestmark, swap_meter
from tests.browsers.webkit import webkit
from tests.journeys.cases import PHOTO
from tests.journeys.conftest import STAFF
from tests.journeys.phones import Phones
from tests.journeys.visitor import Visitor
from tests.support import seeded
from tests.support.inputs import INPUTS
from tests.support.waiting import until

__all__ = ["pytestmark"]
IS_STORED = """return caches.match(arguments[0], { ignoreVary: true })
  .then((found) => Boolean(found && navigator.serviceWorker.controller))"""
outages = pytest.mark.parametrize("outage", [NO_SIGNAL, BAD_GATEWAY], ids=["no signal", "502"])


@pytest.fixture
def phone(proxy, tmp_path):
    (tmp_path / "photo.jpg").write_bytes(INPUTS[PHOTO]())
    with webkit(tmp_path) as page:
        yield Window(page, proxy.url)


def wait_for_text(page, words):
    until(
        lambda: words in page.run("return document.body.innerText").replace("\xa0", " "), what=words
    )


def log_in_and_store(phone, testbed):
    phone.open("/logg-inn?til=/saker")
    log_in(phone.page, Phones(testbed.sandbox_url))
    until(lambda: phone.page.run(IS_STORED, "/saker/ny/VMAL/rask"), what="the stored form")


def photos_in(testbed, search):
    with Visitor(testbed, "operator") as staff:
        staff.log_in(*STAFF["caseworker"])
        [case] = staff.get("/cases", params={"q": search})["items"]
        documents = staff.get(f"/cases/{case['case_id']}/documents")["items"]
    return [each["size"] > 10_000 for each in documents if each["kind"] == "FOTO"]


@outages
def test_a_meter_swap_waits_with_its_photos(phone, proxy, testbed, tmp_path, outage):
    log_in_and_store(phone, testbed)
    owner = seeded.word(12)
    with proxy.answering(outage):
        swap_meter(phone, tmp_path, owner)
        wait_for_text(phone.page, "Lagret på telefonen")
        phone.open("/saker")
        wait_for_text(phone.page, "12 34 56 78")
    phone.open("/katalog")
    wait_for_text(phone.page, "er sendt")
    assert photos_in(testbed, owner) == [True, True]


def test_a_photo_from_the_job_list_waits(phone, proxy, testbed, tmp_path):
    log_in_and_store(phone, testbed)
    with proxy.answering(NO_SIGNAL):
        phone.open("/saker")
        phone.page.attach("[data-photos][data-ready] input[capture]", tmp_path / "photo.jpg")
        wait_for_text(phone.page, "Ligger på telefonen")
        phone.open("/saker")
        wait_for_text(phone.page, "Ligger på telefonen")
    phone.open("/uten-nett")
    wait_for_text(phone.page, "Levert")


@outages
def test_an_emergency_waits_with_its_photo(phone, proxy, tmp_path, outage):
    page = phone.page
    phone.open("/katalog")
    until(lambda: page.run(IS_STORED, "/uten-nett"), what="the stored pages")
    with proxy.answering(outage):
        phone.open("/akutt")
        page.attach("[data-photos][data-ready] input[capture]", tmp_path / "photo.jpg")
        wait_for_text(page, "Sendes når meldingen har kommet fram")
        fill_report(page)
        phone.press("Send og varsle vakten")
        wait_for_text(page, "Meldingen er ikke sendt")
        assert "12 34 56 78" in page.text("#unsent").replace("\xa0", " ")
    wait_for_text(page, "Meldingen er mottatt")
    wait_for_text(page, "Levert")
