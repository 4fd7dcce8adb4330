"""Creating a utility from the command line and inviting its first administrator."""

from __future__ import annotations

import base64

import pytest

from services.chassis.messages import Actor, Overtaken, RoleMissing
from services.identity import set_up
from services.identity.contract.errors import NoSuchLogo, NotAPicture
from services.identity.contract.operations.invitations import OpenInvitationLink
from services.identity.contract.operations.utilities import (
    DescribeUtility,
    GetInactivityTimes,
    GetLogo,
    ListUtilities,
    SetInactivityTimes,
    SetLogo,
    SetTwoFactorPolicy,
)
from services.identity.contract.types.utilities import UtilityView
from services.identity.settings import identity_settings
from tests.storage.identity.desk import BERGEN, Desk

KARI = "kari@nordvik.example"
NEW = ("--name", "Nordvik Vann", "--duty-phone", "55 50 00 98")
BOSS = Actor(
    audience="operator", user_id="boss", utility=BERGEN, roles=frozenset({"administrator"})
)


@pytest.fixture(autouse=True)
def _first(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> None:
    """Configure a default utility that does not exist yet."""
    del desk
    monkeypatch.setenv("UTILITY", "nordvik")
    identity_settings.cache_clear()


def found(desk: Desk, utility: str) -> UtilityView:
    [view] = [view for view in desk.ask(ListUtilities()).items if view.utility == utility]
    return view


def test_the_first_administrator_gets_a_link_for_one_use(
    desk: Desk, capsys: pytest.CaptureFixture[str]
) -> None:
    assert set_up.main([*NEW, "--language", "nn", "--administrator", KARI]) == 0
    address, _, token = capsys.readouterr().out.split()[-1].rpartition("/")
    assert address == f"{identity_settings().operator_url}/invitasjon"
    offered = desk.ask(OpenInvitationLink(token=token))
    assert (offered.email, offered.place, offered.portal) == (KARI, "Nordvik Vann", "operator")
    [mailed] = desk.told("invitation_sent")
    assert (mailed["roles"], mailed["language"]) == (["administrator"], "nn")


def test_omitted_options_keep_their_values(desk: Desk) -> None:
    assert set_up.main([*NEW, "--short-name", "Nordvik"]) == 0
    assert set_up.main(["--name", "Nordvik vatn"]) == 0
    view = found(desk, "nordvik")
    assert (view.name, view.short_name, view.duty_phone) == (
        "Nordvik vatn",
        "Nordvik",
        "+4755500098",
    )


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ([], "needs --name and --duty-phone"),
        ([*NEW, "--utility", "sorvik"], "needs --contractor-url and --operator-url"),
        ([*NEW, "--utility", "Sør vik"], "--utility must be"),
        ([*NEW, "--training", "--administrator", KARI], "leave --administrator out"),
        ([*NEW, "--contractor-url", "nordvik"], "Invalid value: --contractor-url"),
        ([*NEW, "--contractor-url", "http://operator.localhost:8000"], "different addresses"),
    ],
)
def test_invalid_options_print_one_line_and_change_nothing(
    desk: Desk,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    typed: list[str],
    said: str,
) -> None:
    monkeypatch.setenv("OPERATOR_URL", "http://operator.localhost:8000")
    identity_settings.cache_clear()
    before = desk.ask(ListUtilities())
    assert set_up.main(typed) == 1
    assert said in capsys.readouterr().err
    assert desk.ask(ListUtilities()) == before


def test_two_utilities_cannot_share_a_url(capsys: pytest.CaptureFixture[str]) -> None:
    assert set_up.main(list(NEW)) == 0
    own = identity_settings().public_url
    other = ["--utility", "sorvik", "--contractor-url", own, "--operator-url", "https://o.example"]
    assert set_up.main([*NEW, *other]) == 1
    assert "is already used by Nordvik Vann" in capsys.readouterr().err


def test_logo_must_be_an_image_and_is_named_by_its_content(desk: Desk) -> None:
    png = base64.b64encode(b"\x89PNG\r\n\x1a\n" + bytes(40)).decode()
    before = len(desk.told("utility_configured"))
    view = desk.ask(SetLogo(picture=png), BOSS)
    assert [told["utility_id"] for told in desk.told("utility_configured")[before:]] == [BERGEN]
    assert desk.ask(GetLogo(utility=BERGEN, name=view.logo)).media_type == "image/png"
    script = base64.b64encode(b"<svg onload=alert(1)>").decode()
    assert isinstance(desk.refused(SetLogo(picture=script), BOSS), NotAPicture)
    desk.utilities()  # reseeding does not reset the logo
    assert found(desk, BERGEN).logo == view.logo
    assert desk.ask(SetLogo(picture=""), BOSS).logo == ""
    assert isinstance(desk.refused(GetLogo(utility=BERGEN, name=view.logo)), NoSuchLogo)
    assert desk.recorded("logo_set") == [{"logo": view.logo}, {"logo": ""}]


def test_utility_description_change_is_audited(desk: Desk) -> None:
    said = DescribeUtility(theme="tegl", coordinate_system=25833, languages=["nn", "nb", "en"])
    view = desk.ask(said, BOSS)
    assert (view.name, view.theme, view.languages[0]) == ("Bergen Vann", "tegl", "nn")
    assert desk.told("utility_configured")[-1]["coordinate_system"] == 25833
    [entry] = desk.recorded("utility_described")
    assert entry["before"]["theme"] == "fjord"
    told = len(desk.told("utility_configured"))
    desk.ask(said, BOSS)
    assert len(desk.told("utility_configured")) == told
    nobody = BOSS.model_copy(update={"roles": frozenset({"caseworker"})})
    assert isinstance(desk.refused(said, nobody), RoleMissing)


def test_stale_update_is_rejected(desk: Desk) -> None:
    seen = found(desk, BERGEN).version
    desk.ask(DescribeUtility(private_forms="https://bergen.example/skjema", seen=seen), BOSS)
    late = (
        DescribeUtility(private_forms="", seen=seen),
        SetLogo(picture="", seen=seen),
        SetTwoFactorPolicy(seen=seen),
    )
    for request in late:
        assert isinstance(desk.refused(request, BOSS), Overtaken), type(request).__name__
    desk.ask(SetTwoFactorPolicy(seen=found(desk, BERGEN).version), BOSS)
    times = desk.ask(GetInactivityTimes(), BOSS)
    chosen = {"warn_days": 100, "rest_days": 20, "erase_days": 40, "seen": times.version}
    desk.ask(SetInactivityTimes(**chosen), BOSS)
    assert isinstance(desk.refused(SetInactivityTimes(**chosen), BOSS), Overtaken)


def test_training_utility_needs_no_administrator(desk: Desk) -> None:
    assert set_up.main([*NEW, "--training"]) == 0
    assert (found(desk, "nordvik").training, desk.told("invitation_sent")) == (True, [])
