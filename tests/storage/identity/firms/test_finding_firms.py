"""Firm search ("Finn foretaket") and look-ups in Enhetsregisteret."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import ClassVar

import pytest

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
from tests.storage.identity.desk import (
    BERGEN,
    ORGNR,
    OTHER_ORGNR,
    SYSTEM,
    TRAINING,
    Desk,
)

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
def firms(desk: Desk) -> None:
    for orgnr, name in FIRMS.items():
        desk.firm(orgnr, firm={"name": name})


def found(desk: Desk, q: str, utility: str = BERGEN) -> list[str]:
    return [hit.name for hit in desk.ask(FindFirms(q=q, utility=utility)).items]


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
def test_search_tolerates_misspelling(desk: Desk, q: str, best: str) -> None:
    assert found(desk, q)[0] == best


@pytest.mark.usefixtures("firms")
def test_equal_matches_come_in_norwegian_order(desk: Desk) -> None:
    assert found(desk, "rør") == ["Trestien Rør AS", "Østre Rør AS", "Ås Rørservice AS"]


@pytest.mark.usefixtures("firms")
def test_search_has_no_false_matches_and_escapes_wildcards(desk: Desk) -> None:
    for q in ("zzyzx", "%%", "__", "\\\\", "999999999", "';--"):
        assert found(desk, q) == []
    assert found(desk, "trestien", TRAINING) == []


def test_search_returns_only_public_fields(desk: Desk) -> None:
    desk.firm(status="waiting")
    [hit] = desk.ask(FindFirms(q="muffe", utility=BERGEN)).items
    assert set(hit.model_dump()) == {"firm_id", "name", "orgnr", "municipality", "approved"}
    assert not hit.approved
    desk.ask(RejectFirm(firm_id=hit.firm_id, reason="Konkurs"), desk.registrar())
    assert found(desk, "muffe") == []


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
def register(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> Iterator[_Register]:
    with _Register(("127.0.0.1", 0), _Answering) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        monkeypatch.setenv("REGISTRY_URL", f"http://127.0.0.1:{server.server_address[1]}")
        identity_settings.cache_clear()
        yield server
        server.shutdown()
        thread.join()


def test_registry_response_is_cached_for_a_day(desk: Desk, register: _Register) -> None:
    for _ in range(2):
        answer = desk.ask(LookUpFirm(orgnr=ORGNR))
        assert answer == RegistryAnswer(
            source="enhetsregisteret",
            found=True,
            orgnr=ORGNR,
            name="TRESTIEN RØR AS",
            suggested_name="Trestien Rør AS",
            address="Trestien 4, 5003 BERGEN",
            municipality="BERGEN",
        )
    assert register.asked == 1
    desk.later(24 * 3600 + 1)
    desk.ask(LookUpFirm(orgnr=ORGNR))
    assert register.asked == 2
    for days, kept in ((29, 1), (2, 0)):
        desk.later(days * 24 * 3600)
        with begin(SYSTEM) as work:
            erase_due(work)
        assert desk.count("registry_entry") == kept, "it is erased after 30 days"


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
    desk: Desk, register: _Register, answer: tuple[int, object], warnings: list[str]
) -> None:
    register.answer = answer
    said = desk.ask(LookUpFirm(orgnr=ORGNR))
    assert (said.source, said.warnings) == ("enhetsregisteret", warnings)


@pytest.mark.parametrize("answer", [(500, {}), (429, {}), (302, {})])
def test_failing_registry_is_reported_unavailable_and_not_retried(
    desk: Desk, register: _Register, answer: tuple[int, object]
) -> None:
    register.answer = answer
    for _ in range(3):
        assert desk.ask(LookUpFirm(orgnr=ORGNR)) == RegistryAnswer(source="unavailable")
    assert register.asked == 1
    assert desk.count("registry_entry") == 0


def test_unreachable_registry_is_reported_unavailable(desk: Desk, register: _Register) -> None:
    register.server_close()
    assert desk.ask(LookUpFirm(orgnr=ORGNR)).source == "unavailable"


def test_registrar_sees_the_registry_data(desk: Desk, register: _Register) -> None:
    desk.firm(status="waiting")
    assert look_up_waiting() == 1
    assert look_up_waiting() == 0
    [row] = desk.ask(ListFirms(status="waiting"), desk.registrar()).items
    assert row.registry is not None
    assert row.registry.name == "TRESTIEN RØR AS"


def test_only_one_replica_looks_up_a_waiting_firm(
    desk: Desk, register: _Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    look_up, by_other_replica = enhetsregisteret.look_up, []

    def look_up_while_another_polls(orgnr: str) -> RegistryAnswer:
        monkeypatch.setattr(enhetsregisteret, "look_up", look_up)
        by_other_replica.append(look_up_waiting())
        return look_up(orgnr)

    monkeypatch.setattr(enhetsregisteret, "look_up", look_up_while_another_polls)
    desk.firm(status="waiting")
    assert (look_up_waiting(), by_other_replica, register.asked) == (1, [0], 1)


def test_nothing_is_cached_when_the_registry_fails(desk: Desk, register: _Register) -> None:
    register.answer = (503, {})
    desk.firm(status="waiting")
    assert look_up_waiting() == 0
    assert desk.count("registry_entry") == 0


def test_only_searchable_firms_can_be_looked_up_by_id(desk: Desk) -> None:
    firm_id = desk.firm()
    named = desk.ask(NameFirm(firm_id=firm_id, utility=BERGEN))
    assert named in desk.ask(FindFirms(q=ORGNR, utility=BERGEN)).items
    for stranger, utility in ((firm_id, TRAINING), ("x", BERGEN)):
        assert desk.refused(NameFirm(firm_id=stranger, utility=utility)).code == "FirmNotFound"


BRANCH = "312124718"
SUBUNIT = {
    "organisasjonsnummer": BRANCH,
    "navn": "TRESTIEN RØR AVD VOSS",
    "overordnetEnhet": ORGNR,
    "beliggenhetsadresse": {**ADDRESS, "adresse": ["Vassvegen 19"], "kommune": "VOSS"},
}


def test_subunit_inherits_the_warnings_of_its_main_unit(
    desk: Desk, register: _Register, monkeypatch: pytest.MonkeyPatch
) -> None:
    answers = {f"enheter/{BRANCH}": (404, {}), f"underenheter/{BRANCH}": (200, SUBUNIT)}
    monkeypatch.setattr(_Register, "others", answers)
    register.answer = (200, BAD_TIMES)
    answer = desk.ask(LookUpFirm(orgnr=BRANCH))
    assert (answer.name, answer.address) == ("TRESTIEN RØR AVD VOSS", "Vassvegen 19, 5003 BERGEN")
    assert (answer.main_orgnr, answer.main_name) == (ORGNR, "TRESTIEN RØR AS")
    assert (answer.municipality, answer.language) == ("VOSS", "nn")
    assert answer.warnings == ["bankrupt", "winding_up", "not_in_foretaksregisteret"]


def test_unverified_firm_is_checked_when_the_registry_recovers(
    desk: Desk, register: _Register
) -> None:
    register.answer = (500, {})
    desk.registered()
    assert look_up_waiting() == 0
    [row] = desk.ask(ListFirms(status="waiting"), desk.registrar()).items
    assert row.registry is None, "the registrar sees that nobody has answered yet"
    assert desk.ask(ListFirms(warned=True), desk.registrar()).items == []

    _pause.until = float("-inf")
    register.answer = (200, BAD_TIMES)
    assert look_up_waiting() == 1
    [row] = desk.ask(ListFirms(warned=True), desk.registrar()).items
    assert row.registry is not None
    assert "bankrupt" in row.registry.warnings
    told = desk.told("firm_changed")[-1]
    assert told["language"] == "nn", "the register's målform, until the firm chooses"
    for hours, asked in ((23, 0), (2, 1)):
        desk.later(hours * 3600)
        assert look_up_waiting() == asked, "once a day"


def test_registry_does_not_override_the_firms_chosen_language(
    desk: Desk, register: _Register, nora: Actor
) -> None:
    desk.ask(UpdateFirm(language="en"), nora)
    register.answer = (200, BAD_TIMES)
    assert look_up_waiting() == 1
    assert desk.ask(GetFirm(firm_id=nora.firm_id), nora).language == "en"


def test_approved_firm_is_rechecked_after_a_month(desk: Desk, register: _Register) -> None:
    desk.firm()
    assert look_up_waiting() == 1
    desk.later(26 * 24 * 3600)
    register.answer = (200, BAD_TIMES)
    assert look_up_waiting() == 1
    [row] = desk.ask(ListFirms(warned=True), desk.registrar()).items
    assert row.status == "approved"


def test_rejected_and_practice_firms_are_not_looked_up(
    desk: Desk, register: _Register, nora: Actor
) -> None:
    assert look_up_waiting() == 1
    turned_down = desk.firm(OTHER_ORGNR, status="waiting")
    desk.ask(RejectFirm(firm_id=turned_down, reason="Konkurs"), desk.registrar())
    desk.ask(OpenPractice(), nora)
    assert (look_up_waiting(), register.asked) == (0, 1)


def test_firm_missing_from_registry_uses_its_administrators_language(
    desk: Desk, register: _Register
) -> None:
    register.answer = (404, {})
    desk.ask(LookUpFirm(orgnr=ORGNR))
    desk.registered(admin={"language": "nn"})
    assert desk.told("firm_registered")[0]["language"] == "nn"
