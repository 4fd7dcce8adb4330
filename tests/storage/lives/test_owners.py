"""The owner's link, across the services and the gateway."""

from __future__ import annotations

from datetime import timedelta

import pytest

from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.owners import AnswerAsOwner, SendOwnerSignature
from services.chassis import clock
from services.identity.contract.operations.utilities import SetModules


def owner_page(life, secret=None):
    return life.town.get("public", f"/eier/{secret or life.links()[-1]}")


def test_a_confirmation_is_journalled_as_authority_and_the_owner_gets_the_decision(life):
    assert life.case.objection_kinds == ["owner_waiting"]
    life.ask_owner("a")
    assert life.case.firm.name in owner_page(life).text
    assert "med mva." in owner_page(life).text

    life.answer_as_owner(confirms=True)
    assert life.case.objection_kinds == []
    entry = life.entries[-1]
    assert (entry.direction, entry.correspondent) == ("incoming", "Eieren")
    assert "beviser ikke identitet" in life.town.read(entry)
    assert life.case.firm.name in life.town.read(entry)

    life.approve()
    page = owner_page(life, life.links()[1]).text
    assert {x.kind for x in life.model.found_in(page)} == {"decision", "condition"}
    assert "Du kan klage innen 3 uker" in page
    sent = "SELECT message FROM delivery WHERE recipient = 'eier@liv.example' ORDER BY id"
    assert [x for (x,) in life.town.portal.sql("notify", sent)] == ["owner_asked", "owner_informed"]
    with pytest.raises(RemoteRefusal, match="ActionNotOpen"):
        life.answer_as_owner(confirms=False)


def test_an_objection_is_shown_to_staff_and_the_firm_cannot_override_it(life):
    life.ask_owner("a")
    life.answer_as_owner(confirms=False)

    assert [x.text for x in life.case.objections] == [str(life.last("objection"))]
    with pytest.raises(RemoteRefusal, match="ActionNotOpen"):
        life.ask_owner("a", "venn@liv.example")
    life.transfer("b")
    assert life.case.objection_kinds == ["owner_objected"]


def test_an_uploaded_signature_is_an_alternative(life):
    document_id = life.town._upload("fullmakt.pdf")
    life.do("a", SendOwnerSignature(**life.on, document_id=document_id))

    assert (life.case.owner.state, life.case.objections) == ("signed", [])
    assert document_id in [each.document_id for each in life.entries]


@pytest.mark.parametrize(
    "end",
    [
        lambda life: life.town.portal.set_clock(clock.now() + timedelta(days=60)),
        lambda life: life.ask_owner("staff", "annen@liv.example"),
        lambda life: life.transfer("b"),
        lambda life: life.correct("owner_name"),
        lambda life: life.call("staff", SetModules(off=["owner_links"])),
    ],
    ids=["expired", "replaced", "transferred", "another owner", "switched off"],
)
def test_an_ended_link_shows_nothing(life, end):
    life.ask_owner("a")
    [secret] = life.links()
    assert life.town.number in owner_page(life).text
    end(life)

    page = owner_page(life, secret)
    assert (page.status_code, life.town.number in page.text) == (404, False)
    with pytest.raises(RemoteRefusal, match="OwnerLinkInvalid"):
        life.town.portal.call(AnswerAsOwner(secret=secret, confirms=True))


def test_an_altered_link_shows_nothing_and_no_table_has_the_secret(life):
    life.ask_owner("a")
    life.answer_as_owner(confirms=True)
    [secret] = life.links()

    for altered in (secret[:-1], secret + "0", secret[::-1], life.town.case_id):
        assert owner_page(life, altered).status_code == 404
    assert not life.town.portal.tables_with(secret)


@pytest.mark.parametrize("scope", ["party", "public"])
def test_a_forwarded_link_shows_nothing_shielded(life, scope):
    life.ask_owner("a")
    life.approve()
    life.shield(life.last("decision").entry, scope)

    page = owner_page(life).text
    assert not life.model.found_in(page)
    assert life.case.place not in page
    assert "Du kan klage innen 3 uker" in page


def test_a_firm_sends_at_most_five_links_and_only_on_its_own_case(life):
    with pytest.raises(RemoteRefusal, match="CaseNotFound"):
        life.ask_owner("b")
    for _ in range(5):
        life.ask_owner("a")
    with pytest.raises(RemoteRefusal, match="InvalidRequest"):
        life.ask_owner("a")
