"""Public water notices: drafting from templates, release, follow-up and expiry."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest
from services.notify import settings
from services.notify.contract.operations.closing import ResolveIncident
from services.notify.contract.operations.incidents import GetIncident
from services.notify.contract.operations.public_notices import (
    DiscardPublicNotice,
    GetPublicNotice,
    ListPublicNotices,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.references import NOTICE
from services.notify.contract.types.public_notices import PublicNoticeView, WhichNotices
from services.notify.public_notices.model import PublicNotice
from services.notify.public_notices.sweeps import call_about_notices
from tests.storage.notify.case_events import FIRM_EMAIL, approved, registered
from tests.storage.notify.driver import OTHER_UTILITY, SYSTEM, UTILITY, Driver, staff
from tests.storage.notify.duty_roster import deliver
from tests.storage.notify.incidents.test_incidents import REFERENCE, report
from tests.storage.notify.locks import locked
from tests.support.attentive import sure

VERA = staff("duty_officer")
SONJA = staff("zone_operator").model_copy(update={"user_id": "sonja", "name": "Sonja Sone"})
NEIGHBOUR = staff("duty_officer", utility=OTHER_UTILITY)


def closure(**own: Any) -> WritePublicNotice:
    """Build a notice of a planned closure that starts in one hour and ends in three."""
    now = clock.now()
    facts = {
        "kind": "planned_closure",
        "area": "Storgata",
        "starts_at": now + timedelta(hours=1),
        "ends_at": now + timedelta(hours=3),
    }
    return WritePublicNotice(**{**facts, **own})


def write_and_publish(
    driver: Driver, request: WritePublicNotice, by: Actor = VERA
) -> PublicNoticeView:
    """Write and publish a notice as one user."""
    return publish(driver, driver.request(request, by), by)


def publish(driver: Driver, draft: PublicNoticeView, by: Actor = VERA) -> PublicNoticeView:
    """Publish the given revision of a draft."""
    return driver.request(sure(release(draft)), by)


def release(draft: PublicNoticeView) -> PublishPublicNotice:
    """Build the request that publishes the given revision of a draft."""
    assert draft.desk
    return PublishPublicNotice(notice_id=draft.notice_id, version_token=draft.desk.version_token)


def shown(driver: Driver, which: WhichNotices = "holding", actor: Actor | None = None) -> list[str]:
    """Return the kinds of the notices that the actor sees, newest first."""
    found = driver.request(ListPublicNotices(utility=UTILITY, which=which), actor)
    return [each.kind for each in found.items]


def test_closure_is_previewed_published_and_expires_automatically(
    driver: Driver,
) -> None:
    corners = [{"lat": 60 + part / 10, "lon": 5.3} for part in range(3)]
    note = {"nb": "Vi skifter en ventil.", "nn": ""}
    draft = driver.request(closure(note=note, shapes=[corners]), VERA)
    assert shown(driver) == shown(driver, "drafts") == []
    assert shown(driver, "drafts", SONJA) == ["planned_closure"]
    published = publish(driver, draft)
    assert (published.title, published.lead, published.note) == (
        draft.title,
        draft.lead,
        {"nb": "Vi skifter en ventil."},
    )
    assert published.title["nn"] == "Vatnet blir stengt: Storgata"
    (reported,) = driver.emitted("public_notice_published")
    assert (reported["area"], reported["lead"]) == ("Storgata", published.lead)
    assert reported["shapes"] == [corners]
    assert shown(driver) == ["planned_closure"]
    (seen,) = driver.request(ListPublicNotices(utility=UTILITY)).items
    assert seen.desk is None
    driver.later(hours=4)
    assert shown(driver) == []
    assert shown(driver, "latest") == ["planned_closure"]


def test_notice_is_mailed_to_firms_and_the_utilitys_lists(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        settings, "_notice_lists", lambda: {UTILITY: ["driftsvarsel@lister.example"]}
    )
    driver.consume(registered().model_copy(update={"firm_id": "venter"}))
    for event in (registered(), approved()):
        driver.consume(event)
    neighbours = approved(firm_id="nabo", orgnr="312124718", emails={"post": "post@nabo.example"})
    driver.consume(neighbours, utility=OTHER_UTILITY)
    for to_firms in (True, False):
        draft = driver.request(closure(note={"nb": "Vi skifter en ventil."}), VERA)
        driver.request(release(draft).model_copy(update={"to_firms": to_firms}), VERA)
    driver.deliver()
    written = [(to, mail) for to, mail in driver.post.mails if "blir stengt" in mail.subject]
    to_list, to_firm = "driftsvarsel@lister.example", FIRM_EMAIL
    assert sorted(to for to, _ in written) == sorted([to_list, to_list, to_firm])
    assert "Vi skifter en ventil." in written[0][1].text


def test_water_back_notice_replaces_the_closure_for_a_day(driver: Driver) -> None:
    first = write_and_publish(driver, closure(kind="acute_closure", starts_at=None, ends_at=None))
    driver.later(hours=1)
    moved = write_and_publish(driver, closure(kind="changed_time", follows=first.notice_id))
    back = write_and_publish(driver, closure(kind="water_back", follows=moved.notice_id))
    driver.request(closure(kind="water_back", follows=back.notice_id, correction=True), VERA)
    assert shown(driver) == ["water_back"]
    history = driver.request(GetPublicNotice(utility=UTILITY, notice_id=first.notice_id)).items
    assert [each.kind for each in history] == ["water_back", "changed_time", "acute_closure"]
    assert {each.matter for each in history} == {first.notice_id}
    at_the_desk = driver.request(
        GetPublicNotice(utility=UTILITY, notice_id=first.notice_id), VERA
    ).items
    assert [each.desk and each.desk.may_be_followed for each in at_the_desk] == [True, False, False]
    assert back.ends_at is None
    driver.later(hours=26)
    assert shown(driver) == []


def test_correction_is_marked_and_the_earlier_text_is_retained(driver: Driver) -> None:
    wrong = write_and_publish(driver, closure())
    right = closure(area="Kirkegata", follows=wrong.notice_id, correction=True)
    assert write_and_publish(driver, right).correction
    write_and_publish(driver, closure(area="Torget"))
    found = driver.request(GetPublicNotice(utility=UTILITY, notice_id=wrong.notice_id)).items
    assert [(each.area, each.correction, each.holds) for each in found] == [
        ("Kirkegata", True, True),
        ("Storgata", False, False),
    ]
    assert [facts for _, facts in driver.audit_log("public_notice_written")] == [
        {"kind": "planned_closure", "area": "Storgata"},
        {"kind": "planned_closure", "area": "Kirkegata"},
        {"kind": "planned_closure", "area": "Torget"},
    ]


@pytest.mark.parametrize("kind", ["boil_water", "boil_water_lifted"])
def test_nobody_releases_their_own_boil_water_notice_or_its_lifting(
    driver: Driver, kind: str
) -> None:
    draft = driver.request(closure(kind="boil_water"), VERA)
    if kind == "boil_water_lifted":
        boil = publish(driver, draft, SONJA)
        draft = driver.request(closure(kind=kind, follows=boil.notice_id), VERA)
    assert draft.desk
    assert draft.desk.needs_another
    assert driver.refused(release(draft), VERA) == "SecondPersonNeeded"
    rewritten = driver.request(
        closure(kind=kind, notice_id=draft.notice_id, note={"nb": "Ny"}), SONJA
    )
    assert driver.refused(release(draft), VERA) == "Outdated"
    late = closure(kind=kind, notice_id=draft.notice_id, version_token=draft.desk.version_token)
    assert driver.refused(late, VERA) == "Outdated"
    assert driver.refused(release(rewritten), SONJA) == "SecondPersonNeeded"
    assert publish(driver, rewritten, VERA).note == {"nb": "Ny"}
    driver.later(hours=20)
    assert shown(driver) == [kind]


def test_releasers_are_notified_of_a_pending_boil_water_notice(driver: Driver) -> None:
    for person, role, mobile in (
        ("vakt", "duty_officer", "+4799900021"),
        ("sonja", "zone_operator", "+4799900022"),
        ("sara", "caseworker", "+4799900023"),
    ):
        driver.know_nora(
            person_id=person, mobile=mobile, staff_of=[UTILITY], staff_roles=[role], firm_ids=[]
        )
    draft = driver.request(closure(kind="boil_water"), VERA)
    driver.request(closure(), VERA)
    driver.deliver()
    ((to, words),) = driver.telephone.texts
    assert to == "+4799900022"
    assert words.startswith("Kok vannet: Storgata. Vera Vakt har skrevet meldingen")
    assert words.endswith(f"/driftsmeldinger/{draft.notice_id}")
    driver.request(closure(kind="boil_water", notice_id=draft.notice_id, area="Torget"), SONJA)
    driver.deliver()
    to, words = driver.telephone.texts[-1]
    assert to == "+4799900021", "who changes it may not publish it, and whoever wrote it now may"
    assert words.startswith("Kok vannet: Torget. Sonja Sone har skrevet meldingen")


def test_releasers_are_called_while_a_boil_water_notice_is_pending(driver: Driver) -> None:
    for person, role, mobile in (
        ("vakt", "duty_officer", "+4799900021"),
        ("sonja", "zone_operator", "+4799900022"),
    ):
        known = {"staff_of": [UTILITY], "staff_roles": [role], "firm_ids": []}
        driver.know_nora(person_id=person, name=person.title(), mobile=mobile, **known)
    draft = driver.request(closure(kind="boil_water"), VERA)
    driver.request(closure(), VERA)  # needs no second person, so nobody is called
    driver.know_nora(person_id="uten-mobil", mobile=None, **known)
    reading = GetPublicNotice(utility=UTILITY, notice_id=draft.notice_id)
    shown_to_writer = driver.request(reading, VERA).items[0].desk
    assert shown_to_writer
    assert [each.name for each in shown_to_writer.may_release] == ["Sonja"]
    shown_to_other = driver.request(reading, SONJA).items[0].desk
    assert shown_to_other
    assert not shown_to_other.needs_another

    def ring(after: int) -> list[tuple[str, str]]:
        driver.later(minutes=after)
        with begin(SYSTEM) as work:
            call_about_notices(work)
        deliver(driver)
        return driver.telephone.rings

    sonja = ("+4799900022", NOTICE)
    assert ring(4) == []
    with locked(PublicNotice):
        assert ring(2) == [], "someone is editing or publishing it"
    assert ring(0) == ring(1) == [sonja]
    assert ring(5) == [sonja, sonja]
    publish(driver, draft, SONJA)
    assert ring(5) == [sonja, sonja]


def test_incident_links_to_its_public_notices(driver: Driver) -> None:
    driver.request(report())
    burst = {"kind": "acute_closure", "starts_at": None, "ends_at": None}
    reported = write_and_publish(driver, closure(**burst, incident=REFERENCE))
    driver.request(ResolveIncident(reference=REFERENCE, note="Tettet", water="stays_off"), VERA)
    write_and_publish(driver, closure(area="Torget"))
    page = GetIncident(reference=REFERENCE)
    (notice,) = driver.request(page, VERA).notices
    assert (notice.notice_id, notice.holds, notice.may_end) == (reported.notice_id, True, True)
    assert ("tell_public", reported.title["nb"]) in [
        (entry.kind, entry.text) for entry in driver.request(page, VERA).log
    ]
    back = write_and_publish(driver, closure(kind="water_back", follows=reported.notice_id))
    (notice,) = driver.request(page, VERA).notices
    assert (notice.notice_id, notice.may_end) == (back.notice_id, False)
    assert driver.refused(closure(incident="A-222222"), VERA) == "IncidentNotFound"


def test_water_back_notice_mentions_active_boil_water_notices(driver: Driver) -> None:
    first, other = (write_and_publish(driver, closure(kind="acute_closure")) for _ in "12")
    late = driver.request(closure(kind="water_back", follows=other.notice_id), VERA)
    publish(driver, driver.request(closure(kind="boil_water"), VERA), SONJA)
    back = write_and_publish(driver, closure(kind="water_back", follows=first.notice_id))
    assert "Kokevarselet gjelder fortsatt: Storgata." in back.lead["nb"]
    assert "Kokevarselet gjelder fortsatt: Storgata." in publish(driver, late).lead["nb"]


def test_second_follow_up_draft_must_be_reviewed_again(driver: Driver) -> None:
    first = write_and_publish(driver, closure())
    drafts = [
        driver.request(closure(kind="water_back", follows=first.notice_id), VERA) for _ in "12"
    ]
    publish(driver, drafts[0])
    assert driver.refused(release(drafts[1]), VERA) == "PublicNoticeOvertaken"
    driver.request(DiscardPublicNotice(notice_id=drafts[1].notice_id), SONJA)
    assert shown(driver, "drafts", VERA) == []
    assert driver.audit_log("public_notice_discarded") == [
        ("public_notice_discarded", {"kind": "water_back"})
    ]
    refusals = [driver.refused(DiscardPublicNotice(notice_id=x.notice_id), VERA) for x in drafts]
    assert refusals == ["Outdated", "PublicNoticeNotFound"], "one was published, and one discarded"


def test_invalid_follow_up_is_rejected(driver: Driver) -> None:
    boil = publish(driver, driver.request(closure(kind="boil_water"), VERA), SONJA)
    for own in (
        {"kind": "water_back"},
        {"kind": "water_back", "follows": boil.notice_id},
        {"kind": "flood", "follows": boil.notice_id, "correction": True},
    ):
        assert driver.refused(closure(**own), VERA) == "PublicNoticeMisplaced"
    unpublished = driver.request(closure(), VERA).notice_id
    for by, follows in ((VERA, unpublished), (NEIGHBOUR, boil.notice_id)):
        back = closure(kind="water_back", follows=follows)
        assert driver.refused(back, by) == "PublicNoticeNotFound"


@pytest.mark.parametrize(
    ("own", "field"),
    [
        ({"starts_at": None}, "starts_at"),
        ({"ends_at": None}, "ends_at"),
        ({"kind": "acute_closure", "ends_at": clock.now() - timedelta(hours=1)}, "ends_at"),
        ({"ends_at": clock.now() + timedelta(days=367)}, "ends_at"),
    ],
)
def test_closure_requires_valid_times(driver: Driver, own: dict[str, Any], field: str) -> None:
    with pytest.raises(InvalidRequest) as refused:
        driver.request(closure(**own), VERA)
    assert [each.field for each in refused.value.errors] == [field]


def test_only_the_utilitys_duty_and_zone_staff_manage_notices(driver: Driver) -> None:
    draft = driver.request(closure(), VERA)
    reading = GetPublicNotice(utility=UTILITY, notice_id=draft.notice_id)
    for other in (Actor(), staff("editor"), NEIGHBOUR):
        assert driver.refused(reading, other) == "PublicNoticeNotFound"
    assert driver.refused(closure(), staff("editor")) == "RoleMissing"
    for request in (
        closure(notice_id=draft.notice_id),
        release(draft),
        DiscardPublicNotice(notice_id=draft.notice_id),
    ):
        assert driver.refused(request, NEIGHBOUR) == "PublicNoticeNotFound"
        assert driver.refused(request, staff("editor")) == "RoleMissing"
    as_own = GetPublicNotice(utility=OTHER_UTILITY, notice_id=draft.notice_id)
    assert driver.refused(as_own, NEIGHBOUR) == "PublicNoticeNotFound"
    assert (
        driver.request(ListPublicNotices(utility=OTHER_UTILITY, which="drafts"), NEIGHBOUR).items
        == []
    )


def test_older_notices_are_paginated(driver: Driver) -> None:
    for number in range(3):
        write_and_publish(driver, closure(area=f"Gate {number}"))
    request = ListPublicNotices(utility=UTILITY, which="published", limit=2)
    page = driver.request(request)
    assert page.next
    rest = driver.request(request.model_copy(update={"cursor": page.next}))
    assert [each.area for each in (*page.items, *rest.items)] == ["Gate 2", "Gate 1", "Gate 0"]
    assert rest.next is None


def test_acute_closure_without_an_order_or_incident_ends_at_its_expected_time(
    driver: Driver,
) -> None:
    write_and_publish(driver, closure(kind="acute_closure"))
    driver.later(hours=4)
    assert shown(driver) == []
