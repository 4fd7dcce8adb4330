"""Login through the sandbox's Ansattporten, which needs a link that the account's owner made."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import parse_qsl, urlencode, urlsplit

import pytest
from sqlalchemy import text

from deploy.sandbox.ansattporten import CITIZENS, CLIENT_ID
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract import errors
from services.identity.contract.operations.ansattporten import (
    BeginAnsattportenLink,
    BeginAnsattportenLogin,
    CompleteAnsattportenLink,
    CompleteAnsattportenLogin,
    GetAnsattportenLogout,
    UnlinkAnsattporten,
)
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.operations.login import GetLoginOptions
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.operations.privacy import ExportMe
from services.identity.contract.operations.users import LockUser, ReleasePhone
from services.identity.contract.types.login_provider import ProviderCallback, SentToProvider
from services.identity.login.store import oidc_client, oidc_endpoints
from services.identity.model.base import Base
from services.identity.model.firms import Firm
from services.identity.people.rules.lifetimes import MOBILE_CHANGE_HOLD
from services.identity.settings import identity_settings
from services.identity.store import people
from tests.storage.identity.driver import (
    BERGEN,
    ORGNR,
    OTHER_ORGNR,
    PASSWORD,
    SYSTEM,
    TRAINING,
    Driver,
)
from tests.storage.identity.provider import faults
from tests.unit.sandbox.outside import Sandbox

pytestmark = pytest.mark.slow

RESOURCE = "urn:altinn:resource:bergen-portal"


@dataclass
class Browser:
    """Follows the redirects to the sandbox's Ansattporten and back."""

    driver: Driver
    sandbox: Sandbox

    def configure(self, **changes: str) -> None:
        client = {
            "utility": BERGEN,
            "issuer": f"{self.sandbox.url}/ansattporten",
            "client_id": CLIENT_ID,
            "client_secret": "a-made-up-secret",
        }
        self.driver.monkeypatch.setenv("ANSATTPORTEN", json.dumps([client | changes]))
        self.driver.monkeypatch.setenv("PUBLIC_URL", "http://localhost:8000")
        self.driver.monkeypatch.setenv("REGISTRY_URL", f"{self.sandbox.url}/enhetsregisteret/api")
        identity_settings.cache_clear()

    def visit(self, sent: SentToProvider, **choices: str) -> ProviderCallback:
        """Log in at Ansattporten. `choices` may also replace the request's parameters."""
        query = dict(parse_qsl(urlsplit(sent.address).query)) | {"who": "bankid"} | choices
        answer = self.sandbox.http.get(f"/ansattporten/chosen?{urlencode(query)}")
        back = dict(parse_qsl(urlsplit(answer.headers["location"]).query))
        return ProviderCallback(
            attempt=sent.attempt, state=back["state"], code=back.get("code", ""), issuer=back["iss"]
        )

    def login(self, **choices: str) -> CompleteAnsattportenLogin:
        sent = self.driver.request(BeginAnsattportenLogin(utility=BERGEN))
        return CompleteAnsattportenLogin(callback=self.visit(sent, **choices))

    def link(self, actor: Actor, **choices: str) -> CompleteAnsattportenLink:
        sent = self.driver.request(BeginAnsattportenLink(utility=BERGEN), actor)
        return CompleteAnsattportenLink(callback=self.visit(sent, **choices))


@pytest.fixture
def browser(driver: Driver, outside: Sandbox, nora: Actor) -> Iterator[Browser]:
    """Ansattporten is configured, and Nora has linked her BankID."""
    oidc_client.clear_cache()
    made = Browser(driver, outside)
    made.configure()
    driver.request(made.link(nora), nora)
    yield made
    oidc_client.clear_cache()


def colleague(driver: Driver) -> Actor:
    driver.person("ola@muffe.example", mobile="+4799900002", name="Ola Olsen")
    return driver.actor(driver.log_in("ola@muffe.example", "+4799900002"))


def test_linked_identity_logs_in_once_per_callback(
    driver: Driver, nora: Actor, browser: Browser
) -> None:
    login = browser.login()
    opened = driver.request(login)
    assert (opened.person.person_id, opened.idle_seconds) == (nora.user_id, 30 * 60)
    assert driver.recorded("session_opened.v1")[-1]["method"] == "ansattporten"
    assert driver.published("factor_changed")[-1]["change"] == "ansattporten_linked"
    assert isinstance(driver.refused(login), errors.LoginExpired)
    status = driver.request(GetFactors(), nora).ansattporten
    assert status is not None
    assert status.used_at is not None
    assert "ansattporten" in driver.request(ExportMe(), nora).second_factors


def test_national_identity_number_is_not_stored(driver: Driver, browser: Browser) -> None:
    driver.request(browser.login())
    with begin(SYSTEM) as work:
        tables = [*Base.metadata.tables, "audit", "outbox"]
        rows = [work.session.scalars(text(f'SELECT t::text FROM "{t}" t')).all() for t in tables]  # noqa: S608 - our own table names
    assert CITIZENS["bankid"].pid not in str(rows)


def test_unlinked_identity_gets_no_account(driver: Driver, browser: Browser) -> None:
    assert isinstance(driver.refused(browser.login(who="buypass")), errors.AnsattportenNotLinked)
    assert (driver.count("person"), len(driver.recorded("login_refused.unknown"))) == (1, 1)


@pytest.mark.parametrize("choices", [{"who": ""}, {"state": "other"}, {"nonce": "other"}])
def test_cancelled_or_mismatched_login_is_denied(
    driver: Driver, browser: Browser, choices: dict[str, str]
) -> None:
    assert isinstance(driver.refused(browser.login(**choices)), errors.AnsattportenDenied)


def test_level_is_checked_even_if_the_browser_asked_for_a_lower_one(
    driver: Driver, nora: Actor, browser: Browser
) -> None:
    driver.request(browser.link(nora, who="minid"), nora)
    assert driver.request(browser.login(who="minid")).secret
    browser.configure(acr="high")
    lowered = browser.login(who="minid", acr_values="substantial")
    assert isinstance(driver.refused(lowered), errors.AnsattportenDenied)


def test_chosen_organisation_selects_one_of_the_users_firms(
    driver: Driver, browser: Browser
) -> None:
    browser.configure(resource=RESOURCE, actions="read,write")
    other = driver.firm(OTHER_ORGNR)
    assert isinstance(driver.refused(browser.login(orgnr=OTHER_ORGNR)), errors.NotInRepresentedFirm)
    assert [entry["why"] for entry in driver.recorded("login_refused.v1")] == ["locked"]
    driver.person(orgnr=OTHER_ORGNR)
    assert driver.request(browser.login(orgnr=OTHER_ORGNR)).person.firm_id == other


@pytest.mark.parametrize(
    "altered", [{"resource": "urn:altinn:resource:other"}, {"actions": "read"}]
)
def test_access_to_another_resource_or_action_does_not_count(
    driver: Driver, browser: Browser, altered: dict[str, str]
) -> None:
    browser.configure(resource=RESOURCE, actions="write")
    detail = {"type": "ansattporten:altinn:resource", "resource": RESOURCE, "actions": "write"}
    login = browser.login(orgnr=ORGNR, authorization_details=json.dumps([detail | altered]))
    assert isinstance(driver.refused(login), errors.NotInRepresentedFirm)


def test_linking_needs_a_step_up_and_the_session_that_began_it(
    driver: Driver, nora: Actor, browser: Browser
) -> None:
    ola, begun = colleague(driver), browser.link(nora, who="buypass")
    assert isinstance(driver.refused(begun, ola), errors.LoginExpired)
    as_link = CompleteAnsattportenLink(callback=browser.login(who="buypass").callback)
    assert isinstance(driver.refused(as_link, ola), errors.LoginExpired)
    assert isinstance(driver.refused(browser.link(ola), ola), errors.AnsattportenInUse)
    driver.later(11 * 60)
    assert isinstance(
        driver.refused(BeginAnsattportenLink(utility=BERGEN), ola), errors.StepUpNeeded
    )


def test_locked_user_is_refused(driver: Driver, nora: Actor, browser: Browser) -> None:
    driver.request(LockUser(person_id=nora.user_id, firm_id=nora.firm_id), driver.registrar())
    assert isinstance(driver.refused(browser.login()), errors.BlockedByFirm)


@pytest.mark.parametrize("how", ["unlink", "password", "lost phone"])
def test_link_is_removed(driver: Driver, nora: Actor, browser: Browser, how: str) -> None:
    if how == "unlink":
        driver.request(UnlinkAnsattporten(), nora)
    elif how == "password":
        driver.request(ChangePassword(current=PASSWORD, password="kumlokk-og-rist-88"), nora)
    else:
        driver.request(
            ReleasePhone(person_id=nora.user_id, checked="Møtte på kontoret"), colleague(driver)
        )
    assert isinstance(driver.refused(browser.login()), errors.AnsattportenNotLinked)


def test_wrong_client_secret_raises_the_alarm(driver: Driver, browser: Browser) -> None:
    browser.configure(client_secret="expired")
    assert isinstance(driver.refused(browser.login()), errors.AnsattportenUnavailable)
    assert faults() == {"ANSATTPORTEN"}


def test_logout_returns_to_the_portal(driver: Driver, browser: Browser) -> None:
    address = driver.request(GetAnsattportenLogout(utility=BERGEN)).address
    assert browser.sandbox.http.get(address).headers["location"] == "http://localhost:8000/"


@pytest.mark.usefixtures("browser")
def test_only_the_configured_contractor_portal_offers_it(driver: Driver) -> None:
    assert driver.request(GetLoginOptions(portal="contractor", utility=BERGEN)).ansattporten
    assert not driver.request(GetLoginOptions(portal="operator", utility=BERGEN)).ansattporten
    assert not driver.request(GetLoginOptions(portal="contractor", utility=TRAINING)).ansattporten
    refused = driver.refused(BeginAnsattportenLogin(utility=TRAINING))
    assert isinstance(refused, errors.NoAnsattporten)


MAIN_UNIT, SUB_UNIT, SIBLING = "214495511", "217064996", "318408122"


def test_a_chosen_sub_unit_leads_to_the_registered_main_unit(driver, browser):
    browser.configure(resource=RESOURCE)
    firm_id = driver.firm(MAIN_UNIT)
    driver.person(orgnr=MAIN_UNIT)
    assert driver.request(browser.login(orgnr=SUB_UNIT)).person.firm_id == firm_id


def test_a_registered_sub_unit_is_reached_by_its_main_unit_but_not_by_a_sibling(driver, browser):
    browser.configure(resource=RESOURCE)
    firm_id = driver.firm(SUB_UNIT)
    driver.person(orgnr=SUB_UNIT)
    with begin(SYSTEM) as work:
        work.session.get(Firm, firm_id).main_orgnr = MAIN_UNIT
    assert driver.request(browser.login(orgnr=MAIN_UNIT)).person.firm_id == firm_id
    assert isinstance(driver.refused(browser.login(orgnr=SIBLING)), errors.NotInRepresentedFirm)


def test_no_identity_is_linked_within_a_day_of_a_mobile_change(driver, nora, browser):
    driver.request(UnlinkAnsattporten(), nora)
    assert driver.refused(UnlinkAnsattporten(), nora).code == "FactorNotFound"
    with begin(nora) as work:
        people.lock(work.session, nora.user_id).held_until = work.now + MOBILE_CHANGE_HOLD
    with pytest.raises(errors.OnHold):
        browser.link(nora)


@pytest.mark.parametrize("change", [{"issuer": "https://elsewhere.example"}, {"code": ""}], ids=str)
def test_an_invalid_callback_is_denied_without_a_token_request(
    driver, browser, monkeypatch, change
):
    callback = browser.login().callback.model_copy(update=change)
    monkeypatch.setattr(oidc_endpoints, "request_tokens", lambda *_, **__: pytest.fail("requested"))
    assert driver.refused(CompleteAnsattportenLogin(callback=callback)).code == "AnsattportenDenied"


def test_the_owner_may_link_the_same_identity_again(driver, nora, browser):
    driver.request(browser.link(nora), nora)
    assert driver.request(browser.login()).person.person_id == nora.user_id


def test_logout_is_unavailable_without_an_end_session_endpoint(driver, browser, monkeypatch):
    monkeypatch.setattr(oidc_client, "describe", lambda _: {})
    assert driver.refused(GetAnsattportenLogout(utility=BERGEN)).code == "AnsattportenUnavailable"
