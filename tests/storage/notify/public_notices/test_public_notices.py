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
from services.notify.public_notices.sweeps import ring_for_notices
from tests.storage.notify.case_events import FIRM_EMAIL, approved, registered
from tests.storage.notify.desk import OTHER_UTILITY, SYSTEM, UTILITY, Desk, staff
from tests.storage.notify.duty_roster import deliver
from tests.storage.notify.incidents.test_incidents import REFERENCE, report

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


def tell(desk: Desk, request: WritePublicNotice, by: Actor = VERA) -> PublicNoticeView:
    """Write and publish a notice as one user."""
    return publish(desk, desk.ask(request, by), by)


def publish(desk: Desk, draft: PublicNoticeView, by: Actor = VERA) -> PublicNoticeView:
    """Publish the given revision of a draft."""
    return desk.ask(release(draft), by)


def release(draft: PublicNoticeView) -> PublishPublicNotice:
    """Build the request that publishes the given revision of a draft."""
    assert draft.desk
    return PublishPublicNotice(notice_id=draft.notice_id, revision=draft.desk.revision)


def shown(desk: Desk, which: WhichNotices = "holding", actor: Actor | None = None) -> list[str]:
    """Return the kinds of the notices that the actor sees, newest first."""
    found = desk.ask(ListPublicNotices(utility=UTILITY, which=which), actor)
    return [each.kind for each in found.items]


def test_closure_is_previewed_published_and_expires_automatically(
    desk: Desk,
) -> None:
    corners = [{"lat": 60 + part / 10, "lon": 5.3} for part in range(3)]
    note = {"nb": "Vi skifter en ventil.", "nn": ""}
    draft = desk.ask(closure(note=note, shapes=[corners]), VERA)
    assert shown(desk) == shown(desk, "drafts") == []
    assert shown(desk, "drafts", SONJA) == ["planned_closure"]
    published = publish(desk, draft)
    assert (published.title, published.lead, published.note) == (
        draft.title,
        draft.lead,
        {"nb": "Vi skifter en ventil."},
    )
    assert published.title["nn"] == "Vatnet blir stengt: Storgata"
    (told,) = desk.emitted("public_notice_published")
    assert (told["area"], told["lead"]) == ("Storgata", published.lead)
    assert told["shapes"] == [corners]
    assert shown(desk) == ["planned_closure"]
    (seen,) = desk.ask(ListPublicNotices(utility=UTILITY)).items
    assert seen.desk is None
    desk.later(hours=4)
    assert shown(desk) == []
    assert shown(desk, "latest") == ["planned_closure"]


def test_notice_is_mailed_to_firms_and_the_utilitys_lists(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        settings, "_notice_lists", lambda: {UTILITY: ["driftsvarsel@lister.example"]}
    )
    desk.hear(registered().model_copy(update={"firm_id": "venter"}))
    for event in (registered(), approved()):
        desk.hear(event)
    neighbours = approved(firm_id="nabo", orgnr="312124718", emails={"post": "post@nabo.example"})
    desk.hear(neighbours, utility=OTHER_UTILITY)
    for to_firms in (True, False):
        draft = desk.ask(closure(note={"nb": "Vi skifter en ventil."}), VERA)
        desk.ask(release(draft).model_copy(update={"to_firms": to_firms}), VERA)
    desk.deliver()
    written = [(to, mail) for to, mail in desk.post.mails if "blir stengt" in mail.subject]
    to_list, to_firm = "driftsvarsel@lister.example", FIRM_EMAIL
    assert sorted(to for to, _ in written) == sorted([to_list, to_list, to_firm])
    assert "Vi skifter en ventil." in written[0][1].text


def test_water_back_notice_replaces_the_closure_for_a_day(desk: Desk) -> None:
    first = tell(desk, closure(kind="acute_closure", starts_at=None, ends_at=None))
    desk.later(hours=1)
    moved = tell(desk, closure(kind="changed_time", follows=first.notice_id))
    back = tell(desk, closure(kind="water_back", follows=moved.notice_id))
    desk.ask(closure(kind="water_back", follows=back.notice_id, correction=True), VERA)
    assert shown(desk) == ["water_back"]
    history = desk.ask(GetPublicNotice(utility=UTILITY, notice_id=first.notice_id)).items
    assert [each.kind for each in history] == ["water_back", "changed_time", "acute_closure"]
    assert {each.matter for each in history} == {first.notice_id}
    at_the_desk = desk.ask(GetPublicNotice(utility=UTILITY, notice_id=first.notice_id), VERA).items
    assert [each.desk and each.desk.may_be_followed for each in at_the_desk] == [True, False, False]
    assert back.ends_at is None
    desk.later(hours=26)
    assert shown(desk) == []


def test_correction_is_marked_and_the_earlier_text_is_retained(desk: Desk) -> None:
    wrong = tell(desk, closure())
    right = closure(area="Kirkegata", follows=wrong.notice_id, correction=True)
    assert tell(desk, right).correction
    tell(desk, closure(area="Torget"))
    found = desk.ask(GetPublicNotice(utility=UTILITY, notice_id=wrong.notice_id)).items
    assert [(each.area, each.correction, each.holds) for each in found] == [
        ("Kirkegata", True, True),
        ("Storgata", False, False),
    ]
    assert [facts for _, facts in desk.trail("public_notice_written")] == [
        {"kind": "planned_closure", "area": "Storgata"},
        {"kind": "planned_closure", "area": "Kirkegata"},
        {"kind": "planned_closure", "area": "Torget"},
    ]


@pytest.mark.parametrize("kind", ["boil_water", "boil_water_lifted"])
def test_nobody_releases_their_own_boil_water_notice_or_its_lifting(desk: Desk, kind: str) -> None:
    draft = desk.ask(closure(kind="boil_water"), VERA)
    if kind == "boil_water_lifted":
        boil = publish(desk, draft, SONJA)
        draft = desk.ask(closure(kind=kind, follows=boil.notice_id), VERA)
    assert draft.desk
    assert draft.desk.needs_another
    assert desk.refused(release(draft), VERA) == "SecondPersonNeeded"
    rewritten = desk.ask(closure(kind=kind, notice_id=draft.notice_id, area="Torget"), SONJA)
    assert desk.refused(release(draft), VERA) == "PublicNoticeOvertaken"
    late = closure(kind=kind, notice_id=draft.notice_id, seen=f"{draft.desk.revision}")
    assert desk.refused(late, VERA) == "Overtaken"
    assert desk.refused(release(rewritten), SONJA) == "SecondPersonNeeded"
    assert publish(desk, rewritten, VERA).area == "Torget"
    desk.later(hours=20)
    assert shown(desk) == [kind]


def test_releasers_are_notified_of_a_pending_boil_water_notice(desk: Desk) -> None:
    for person, role, mobile in (
        ("vakt", "duty_officer", "+4799900021"),
        ("sonja", "zone_operator", "+4799900022"),
        ("sara", "caseworker", "+4799900023"),
    ):
        desk.know_nora(
            person_id=person, mobile=mobile, staff_of=[UTILITY], staff_roles=[role], firm_ids=[]
        )
    draft = desk.ask(closure(kind="boil_water"), VERA)
    desk.ask(closure(), VERA)
    desk.deliver()
    ((to, words),) = desk.telephone.texts
    assert to == "+4799900022"
    assert words.startswith("Kok vannet: Storgata. Vera Vakt har skrevet meldingen")
    assert words.endswith(f"/driftsmeldinger/{draft.notice_id}")
    desk.ask(closure(kind="boil_water", notice_id=draft.notice_id, area="Torget"), SONJA)
    desk.deliver()
    to, words = desk.telephone.texts[-1]
    assert to == "+4799900021", "who changes it may not publish it, and whoever wrote it now may"
    assert words.startswith("Kok vannet: Torget. Sonja Sone har skrevet meldingen")


def test_releasers_are_called_while_a_boil_water_notice_is_pending(desk: Desk) -> None:
    for person, role, mobile in (
        ("vakt", "duty_officer", "+4799900021"),
        ("sonja", "zone_operator", "+4799900022"),
    ):
        known = {"staff_of": [UTILITY], "staff_roles": [role], "firm_ids": []}
        desk.know_nora(person_id=person, name=person.title(), mobile=mobile, **known)
    draft = desk.ask(closure(kind="boil_water"), VERA)
    desk.ask(closure(), VERA)  # needs no second person, so nobody is called
    desk.know_nora(person_id="uten-mobil", mobile=None, **known)
    reading = GetPublicNotice(utility=UTILITY, notice_id=draft.notice_id)
    shown_to_writer = desk.ask(reading, VERA).items[0].desk
    assert shown_to_writer
    assert [each.name for each in shown_to_writer.may_release] == ["Sonja"]
    shown_to_other = desk.ask(reading, SONJA).items[0].desk
    assert shown_to_other
    assert not shown_to_other.needs_another

    def ring(after: int) -> list[tuple[str, str]]:
        desk.later(minutes=after)
        with begin(SYSTEM) as work:
            ring_for_notices(work)
        deliver(desk)
        return desk.telephone.rings

    sonja = ("+4799900022", NOTICE)
    assert ring(4) == []
    assert ring(2) == ring(1) == [sonja]
    assert ring(5) == [sonja, sonja]
    publish(desk, draft, SONJA)
    assert ring(5) == [sonja, sonja]


def test_incident_links_to_its_public_notices(desk: Desk) -> None:
    desk.ask(report())
    burst = {"kind": "acute_closure", "starts_at": None, "ends_at": None}
    told = tell(desk, closure(**burst, incident=REFERENCE))
    desk.ask(ResolveIncident(reference=REFERENCE, note="Tettet"), VERA)
    tell(desk, closure(area="Torget"))
    page = GetIncident(reference=REFERENCE)
    (notice,) = desk.ask(page, VERA).notices
    assert (notice.notice_id, notice.holds, notice.may_end) == (told.notice_id, True, True)
    assert ("tell_public", told.title["nb"]) in [
        (entry.kind, entry.text) for entry in desk.ask(page, VERA).log
    ]
    back = tell(desk, closure(kind="water_back", follows=told.notice_id))
    (notice,) = desk.ask(page, VERA).notices
    assert (notice.notice_id, notice.may_end) == (back.notice_id, False)
    assert desk.refused(closure(incident="A-222222"), VERA) == "IncidentNotFound"


def test_water_back_notice_mentions_active_boil_water_notices(desk: Desk) -> None:
    first, other = (tell(desk, closure(kind="acute_closure")) for _ in "12")
    late = desk.ask(closure(kind="water_back", follows=other.notice_id), VERA)
    publish(desk, desk.ask(closure(kind="boil_water"), VERA), SONJA)
    back = tell(desk, closure(kind="water_back", follows=first.notice_id))
    assert "Kokevarselet gjelder fortsatt: Storgata." in back.lead["nb"]
    assert desk.refused(release(late), VERA) == "PublicNoticeOvertaken", "it did not say so"


def test_second_follow_up_draft_must_be_reviewed_again(desk: Desk) -> None:
    first = tell(desk, closure())
    drafts = [desk.ask(closure(kind="water_back", follows=first.notice_id), VERA) for _ in "12"]
    publish(desk, drafts[0])
    assert desk.refused(release(drafts[1]), VERA) == "PublicNoticeOvertaken"
    desk.ask(DiscardPublicNotice(notice_id=drafts[1].notice_id), SONJA)
    assert shown(desk, "drafts", VERA) == []
    assert desk.trail("public_notice_discarded") == [
        ("public_notice_discarded", {"kind": "water_back"})
    ]
    for gone in drafts:
        asked = DiscardPublicNotice(notice_id=gone.notice_id)
        assert desk.refused(asked, VERA) == "PublicNoticeNotFound"


def test_invalid_follow_up_is_rejected(desk: Desk) -> None:
    boil = publish(desk, desk.ask(closure(kind="boil_water"), VERA), SONJA)
    for own in (
        {"kind": "water_back"},
        {"kind": "water_back", "follows": boil.notice_id},
        {"kind": "flood", "follows": boil.notice_id, "correction": True},
    ):
        assert desk.refused(closure(**own), VERA) == "PublicNoticeMisplaced"
    unpublished = desk.ask(closure(), VERA).notice_id
    for by, follows in ((VERA, unpublished), (NEIGHBOUR, boil.notice_id)):
        back = closure(kind="water_back", follows=follows)
        assert desk.refused(back, by) == "PublicNoticeNotFound"


@pytest.mark.parametrize(
    ("own", "field"),
    [
        ({"starts_at": None}, "starts_at"),
        ({"ends_at": None}, "ends_at"),
        ({"kind": "acute_closure", "ends_at": clock.now() - timedelta(hours=1)}, "ends_at"),
        ({"ends_at": clock.now() + timedelta(days=367)}, "ends_at"),
    ],
)
def test_closure_requires_valid_times(desk: Desk, own: dict[str, Any], field: str) -> None:
    with pytest.raises(InvalidRequest) as refused:
        desk.ask(closure(**own), VERA)
    assert [each.field for each in refused.value.errors] == [field]


def test_only_the_utilitys_duty_and_zone_staff_manage_notices(desk: Desk) -> None:
    draft = desk.ask(closure(), VERA)
    reading = GetPublicNotice(utility=UTILITY, notice_id=draft.notice_id)
    for other in (Actor(), staff("editor"), NEIGHBOUR):
        assert desk.refused(reading, other) == "PublicNoticeNotFound"
    assert desk.refused(closure(), staff("editor")) == "RoleMissing"
    for request in (
        closure(notice_id=draft.notice_id),
        release(draft),
        DiscardPublicNotice(notice_id=draft.notice_id),
    ):
        assert desk.refused(request, NEIGHBOUR) == "PublicNoticeNotFound"
        assert desk.refused(request, staff("editor")) == "RoleMissing"
    as_own = GetPublicNotice(utility=OTHER_UTILITY, notice_id=draft.notice_id)
    assert desk.refused(as_own, NEIGHBOUR) == "PublicNoticeNotFound"
    assert desk.ask(ListPublicNotices(utility=OTHER_UTILITY, which="drafts"), NEIGHBOUR).items == []


def test_older_notices_are_paginated(desk: Desk) -> None:
    for number in range(3):
        tell(desk, closure(area=f"Gate {number}"))
    asked = ListPublicNotices(utility=UTILITY, which="published", limit=2)
    page = desk.ask(asked)
    assert page.next
    rest = desk.ask(asked.model_copy(update={"cursor": page.next}))
    assert [each.area for each in (*page.items, *rest.items)] == ["Gate 2", "Gate 1", "Gate 0"]
    assert rest.next is None
