"""Firm search ("Finn foretaket") and look-ups in Enhetsregisteret."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import ClassVar

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.accounts.sweeps import erase_due
from services.identity.contract.operations.firm_profile import UpdateFirm
from services.identity.contract.operations.firms import (
    FindFirms,
    GetFirm,
    ListFirms,
    LookUpFirm,
    NameFirm,
    RejectFirm,
)
from services.identity.contract.operations.practice import OpenPractice
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.firms.sweeps import look_up_waiting
from services.identity.settings import identity_settings
from services.identity.store import enhetsregisteret
from services.identity.store.enhetsregisteret import _pause
from tests.storage.identity.driver import (
    BERGEN,
    ORGNR,
    OTHER_ORGNR,
    SYSTEM,
    TRAINING,
    Driver,
)

pytestmark = pytest.mark.slow

FIRMS = {
    "311153056": "Trestien Rør AS",
    "312124718": "Gravlund og Sønner Entreprenør AS",
    "313264688": "Vassdrag Plan Rådgivende Ingeniører AS",
    "314007913": "Ås Rørservice AS",
    "311183133": "Muffe og Kran AS",
    "312135175": "Østre Rør AS",
}
ADDRESS = {
    "adresse": ["Trestien 4"],
    "postnummer": "5003",
    "poststed": "BERGEN",
    "kommune": "BERGEN",
}
UNIT = {
    "organisasjonsnummer": ORGNR,
    "navn": "TRESTIEN RØR AS",
    "forretningsadresse": ADDRESS,
    "maalform": "Bokmål",
    "registrertIForetaksregisteret": True,
    "konkurs": False,
    "underAvvikling": False,
    "underTvangsavviklingEllerTvangsopplosning": False,
}
BAD_TIMES = {
    **UNIT,
    "maalform": "Nynorsk",
    "konkurs": True,
    "underTvangsavviklingEllerTvangsopplosning": True,
    "registrertIForetaksregisteret": False,
}


@pytest.fixture
def firms(driver: Driver) -> None:
    for orgnr, name in FIRMS.items():
        driver.firm(orgnr, firm={"name": name})


def found(driver: Driver, q: str, utility: str = BERGEN) -> list[str]:
    return [hit.name for hit in driver.request(FindFirms(q=q, utility=utility)).items]


@pytest.mark.usefixtures("firms")
@pytest.mark.parametrize(
    ("q", "best"),
    [
        ("trestien", "Trestien Rør AS"),
        ("TRESTIN RØR", "Trestien Rør AS"),
        ("gravlund og sonner", "Gravlund og Sønner Entreprenør AS"),
        ("entreprenoer", "Gravlund og Sønner Entreprenør AS"),
        ("radgivende ingenior", "Vassdrag Plan Rådgivende Ingeniører AS"),
        ("aas rorservice", "Ås Rørservice AS"),
        ("muffe og kram", "Muffe og Kran AS"),
        ("311 183 133", "Muffe og Kran AS"),
        ("3111831", "Muffe og Kran AS"),
    ],
)
def test_search_tolerates_misspelling(driver: Driver, q: str, best: str) -> None:
    assert found(driver, q)[0] == best


@pytest.mark.usefixtures("firms")
def test_equal_matches_come_in_norwegian_order(driver: Driver) -> None:
    assert found(driver, "rør") == ["Trestien Rør AS", "Østre Rør AS", "Ås Rørservice AS"]


@pytest.mark.usefixtures("firms")
def test_search_has_no_false_matches_and_escapes_wildcards(driver: Driver) -> None:
    for q in ("zzyzx", "%%", "__", "\\\\", "999999999", "';--"):
        assert found(driver, q) == []
    assert found(driver, "trestien", TRAINING) == []


def test_search_returns_only_public_fields(driver: Driver) -> None:
    driver.firm(status="waiting")
    [hit] = driver.request(FindFirms(q="muffe", utility=BERGEN)).items
    assert set(hit.model_dump()) == {"firm_id", "name", "orgnr", "municipality", "approved"}
    assert not hit.approved
    driver.request(RejectFirm(firm_id=hit.firm_id, reason="Konkurs"), driver.registrar())
    assert found(driver, "muffe") == []


class _Register(ThreadingHTTPServer):
    answer: tuple[int, object] = (200, UNIT)
    others: ClassVar[dict[str, tuple[int, object]]] = {}
    """Responses for specific URLs, keyed by path suffix."""
    asked = 0


class _Answering(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        assert isinstance(self.server, _Register)
        self.server.asked += 1
        kind_and_number = "/".join(self.path.rsplit("/", 2)[1:])
        status, body = self.server.others.get(kind_and_number, self.server.answer)
        content = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, format: str, *args: object) -> None:
        """Suppress request logging."""


@pytest.fixture
def register(driver: Driver, monkeypatch: pytest.MonkeyPatch) -> Iterator[_Register]:
    with _Register(("127.0.0.1", 0), _Answering) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        monkeypatch.setenv("REGISTRY_URL", f"http://127.0.0.1:{server.server_address[1]}")
        identity_settings.cache_clear()
        yield server
        server.shutdown()
        thread.join()


def test_registry_response_is_cached_for_a_day(driver: Driver, register: _Register) -> None:
    for _ in range(2):
        answer = driver.request(LookUpFirm(orgnr=ORGNR))
        assert answer == RegistryAnswer(
            source="enhetsregisteret",
            found=True,
            orgnr=ORGNR,
            name="TRESTIEN RØR AS",
            suggested_name="Trestien Rør AS",
            address="Trestien 4, 5003 BERGEN",
            municipality="Bergen",
        )
    assert register.asked == 1
    driver.later(24 * 3600 + 1)
    driver.request(LookUpFirm(orgnr=ORGNR))
    assert register.asked == 2
    for days, kept in ((29, 1), (2, 0)):
        driver.later(days * 24 * 3600)
        with begin(SYSTEM) as work:
            erase_due(work)
        assert driver.count("registry_entry") == kept, "it is erased after 30 days"


@pytest.mark.parametrize(
    ("answer", "warnings"),
    [
        ((404, {}), ["unknown"]),
        ((410, {"slettedato": "2020-01-01"}), ["deleted"]),
        ((200, {"slettedato": "2020-01-01"}), ["deleted"]),
        ((200, BAD_TIMES), ["bankrupt", "winding_up", "not_in_foretaksregisteret"]),
    ],
)
def test_registry_warnings(
    driver: Driver, register: _Register, answer: tuple[int, object], warnings: list[str]
) -> None:
    register.answer = answer
    output = driver.request(LookUpFirm(orgnr=ORGNR))
    assert (output.source, output.warnings) == ("enhetsregisteret", warnings)


@pytest.mark.parametrize("answer", [(500, {}), (429, {}), (302, {})])
def test_failing_registry_is_reported_unavailable_and_not_retried(
    driver: Driver, register: _Register, answer: tuple[int, object]
) -> None:
    register.answer = answer
    for _ in range(3):
        assert driver.request(LookUpFirm(orgnr=ORGNR)) == RegistryAnswer(source="unavailable")
    assert register.asked == 1
    assert driver.count("registry_entry") == 0


def test_unreachable_registry_is_reported_unavailable(driver: Driver, register: _Register) -> None:
    register.server_close()
    assert driver.request(LookUpFirm(orgnr=ORGNR)).source == "unavailable"


def test_registrar_sees_the_registry_data(driver: Driver, register: _Register) -> None:
    driver.firm(status="waiting")
    assert look_up_waiting() == 1
    assert look_up_waiting() == 0
    [row] = driver.request(ListFirms(status="waiting"), driver.registrar()).items
    assert row.registry is not None
    assert row.registry.name == "TRESTIEN RØR AS"


def test_only_one_replica_looks_up_a_waiting_firm(
    driver: Driver, register: _Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    look_up, by_other_replica = enhetsregisteret.look_up, []

    def look_up_while_another_polls(orgnr: str) -> RegistryAnswer:
        monkeypatch.setattr(enhetsregisteret, "look_up", look_up)
        by_other_replica.append(look_up_waiting())
        return look_up(orgnr)

    monkeypatch.setattr(enhetsregisteret, "look_up", look_up_while_another_polls)
    driver.firm(status="waiting")
    assert (look_up_waiting(), by_other_replica, register.asked) == (1, [0], 1)


def test_nothing_is_cached_when_the_registry_fails(driver: Driver, register: _Register) -> None:
    register.answer = (503, {})
    driver.firm(status="waiting")
    assert look_up_waiting() == 0
    assert driver.count("registry_entry") == 0


def test_only_searchable_firms_can_be_looked_up_by_id(driver: Driver) -> None:
    firm_id = driver.firm()
    named = driver.request(NameFirm(firm_id=firm_id, utility=BERGEN))
    assert named in driver.request(FindFirms(q=ORGNR, utility=BERGEN)).items
    for outsider, utility in ((firm_id, TRAINING), ("x", BERGEN)):
        assert driver.refused(NameFirm(firm_id=outsider, utility=utility)).code == "FirmNotFound"


BRANCH = "312124718"
SUBUNIT = {
    "organisasjonsnummer": BRANCH,
    "navn": "TRESTIEN RØR AVD VOSS",
    "overordnetEnhet": ORGNR,
    "beliggenhetsadresse": {**ADDRESS, "adresse": ["Vassvegen 19"], "kommune": "VOSS"},
}


def test_subunit_inherits_the_warnings_of_its_main_unit(
    driver: Driver, register: _Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    answers = {f"enheter/{BRANCH}": (404, {}), f"underenheter/{BRANCH}": (200, SUBUNIT)}
    monkeypatch.setattr(_Register, "others", answers)
    register.answer = (200, BAD_TIMES)
    answer = driver.request(LookUpFirm(orgnr=BRANCH))
    assert (answer.name, answer.address) == ("TRESTIEN RØR AVD VOSS", "Vassvegen 19, 5003 BERGEN")
    assert (answer.main_orgnr, answer.main_name) == (ORGNR, "TRESTIEN RØR AS")
    assert (answer.municipality, answer.language) == ("Voss", "nn")
    assert answer.warnings == ["bankrupt", "winding_up", "not_in_foretaksregisteret"]


def test_unverified_firm_is_checked_when_the_registry_recovers(
    driver: Driver, register: _Register
) -> None:
    register.answer = (500, {})
    driver.registered()
    assert look_up_waiting() == 0
    [row] = driver.request(ListFirms(status="waiting"), driver.registrar()).items
    assert row.registry is None, "the registrar sees that nobody has answered yet"
    assert driver.request(ListFirms(warned=True), driver.registrar()).items == []

    _pause.until = float("-inf")
    register.answer = (200, BAD_TIMES)
    assert look_up_waiting() == 1
    [row] = driver.request(ListFirms(warned=True), driver.registrar()).items
    assert row.registry is not None
    assert "bankrupt" in row.registry.warnings
    published = driver.published("firm_changed")[-1]
    assert published["language"] == "nn", "the register's målform, until the firm chooses"
    for hours, requested in ((23, 0), (2, 1)):
        driver.later(hours * 3600)
        assert look_up_waiting() == requested, "once a day"


def test_registry_does_not_override_the_firms_chosen_language(
    driver: Driver, register: _Register, nora: Actor
) -> None:
    driver.request(UpdateFirm(language="en"), nora)
    register.answer = (200, BAD_TIMES)
    assert look_up_waiting() == 1
    assert driver.request(GetFirm(firm_id=nora.firm_id), nora).language == "en"


def test_approved_firm_is_rechecked_after_a_month(driver: Driver, register: _Register) -> None:
    driver.firm()
    assert look_up_waiting() == 1
    assert driver.request(ListFirms(warned=True), driver.registrar()).items == []
    driver.later(24 * 24 * 3600)
    assert look_up_waiting() == 0
    driver.later(2 * 24 * 3600)
    register.answer = (200, BAD_TIMES)
    assert look_up_waiting() == 1
    [row] = driver.request(ListFirms(warned=True), driver.registrar()).items
    assert row.status == "approved"


def test_rejected_and_practice_firms_are_not_looked_up(
    driver: Driver, register: _Register, nora: Actor
) -> None:
    assert look_up_waiting() == 1
    turned_down = driver.firm(OTHER_ORGNR, status="waiting")
    driver.request(RejectFirm(firm_id=turned_down, reason="Konkurs"), driver.registrar())
    driver.request(OpenPractice(), nora)
    assert (look_up_waiting(), register.asked) == (0, 1)


def test_firm_missing_from_registry_uses_its_administrators_language(
    driver: Driver, register: _Register
) -> None:
    register.answer = (404, {})
    driver.request(LookUpFirm(orgnr=ORGNR))
    driver.registered(admin={"language": "nn"})
    assert driver.published("firm_registered")[0]["language"] == "nn"


def test_a_lookup_sends_no_further_request_after_three_seconds(register, monkeypatch):
    register.answer = (404, {})
    monkeypatch.setattr(clock, "monotonic", lambda: register.asked * 3)
    assert (enhetsregisteret.look_up(BRANCH).source, register.asked) == ("unavailable", 1)
    assert enhetsregisteret.paused_firms() == [], "the register is slow; the number is not at fault"
