"""Applies again what people have lost or changed since the backup. What they gained is lost."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import delete, select

from services.chassis.db.restoring import Restoring, copy
from services.identity.login.model.factors import AnsattportenLink, Passkey, RecoveryCode, Totp
from services.identity.login.model.sessions import ProviderAccount
from services.identity.model.firms import FirmAtUtility
from services.identity.model.people import CalendarAddress, Membership, Person, Staff
from services.identity.people.account import Account
from services.identity.people.rules.acting import Acting

type Post = Membership | Staff
type Posts = Mapping[Acting, Post]
_FACTORS: tuple[Any, ...] = (Totp, Passkey, RecoveryCode, AnsattportenLink, ProviderAccount)
_CREDENTIALS = ("email", "password", "mobile", "mobile_changed_at", "held_until")


def apply(restoring: Restoring) -> None:
    """Give each person who has changed the newer credentials, and only the rights in both."""
    session, posts = restoring.work.session, _newer_posts(restoring)
    merged = {
        Acting(x.utility, x.firm_id): Acting(x.utility, x.merged_into)
        for x in restoring.newer(FirmAtUtility)
        if x.merged_into
    }
    people = list(restoring.compare(Person))
    vacated: set[Acting] = set()
    for newer, person in people:
        if person and not person.erased_at:
            own = posts[person.person_id]
            own |= {former: own[into] for former, into in merged.items() if into in own}
            vacated |= _withdraw(restoring, newer, person, own)
    retained = {newer.person_id for newer, person in people if person}
    for newer, person in people:
        if _appoint(restoring, newer, person, posts[newer.person_id], vacated):
            retained.add(newer.person_id)
        _report_gains(restoring, newer, posts[newer.person_id])
    _replace_factors(restoring, retained)
    for person in session.scalars(select(Person).where(Person.person_id.in_(retained))).all():
        if not person.erased_at:
            utility = next((place.utility for place in posts[person.person_id]), "")
            Account(restoring.work, person).publish(utility or _first(restoring.utilities))


def _withdraw(restoring: Restoring, newer: Person, person: Person, posts: Posts) -> set[Acting]:
    """Withdraw what the person has lost, and return the places that lose an administrator."""
    session, vacated = restoring.work.session, set()
    stored = _stored_posts(restoring, person.person_id)
    copy(newer, person, *(() if newer.erased_at else _CREDENTIALS))
    if not newer.active:
        copy(newer, person, "active", "deactivated_at")
    for place, post in stored.items():
        later, before = posts.get(place), (post.roles, post.locked_at)
        if _administers(post) and not (later and _administers(later)):
            vacated.add(place)
        if later is None:
            session.delete(post)
        else:
            post.roles = [x for x in post.roles if x in later.roles] or later.roles  # type: ignore[assignment]  # of one table
            if later.locked_at:
                copy(later, post, "locked_at", *(["locked_by_utility"] if place.firm_id else []))
        if not newer.erased_at and (later is None or before != (post.roles, post.locked_at)):
            restoring.report(
                place.utility, "withdrawal", person.name, detail=_firm(restoring, place)
            )
    if newer.erased_at:
        session.flush()
        Account(restoring.work, person).erase(_first([place.utility for place in stored]))
    return vacated


def _appoint(
    restoring: Restoring, newer: Person, person: Person | None, posts: Posts, vacated: set[Acting]
) -> bool:
    """Retain an administrator who has replaced another, since nobody else could appoint one."""
    session = restoring.work.session
    taken = [post for place, post in posts.items() if place in vacated and _administers(post)]
    if taken and person is None:
        session.add(newer)
        session.flush()
    for post in taken:
        if _place(post) in vacated:
            session.merge(post)
    return bool(taken)


def _report_gains(restoring: Restoring, newer: Person, posts: Posts) -> None:
    stored = _stored_posts(restoring, newer.person_id)
    for place, post in posts.items():
        now = stored.get(place)
        if not post.locked_at and (now is None or now.locked_at or {*post.roles} - {*now.roles}):
            firm = _firm(restoring, place)
            restoring.report(place.utility, "account", newer.name, detail=firm, inform=newer.email)


def _replace_factors(restoring: Restoring, person_ids: set[str]) -> None:
    session = restoring.work.session
    for model in _FACTORS:
        session.execute(delete(model).where(model.person_id.in_(person_ids)))
        session.add_all(x for x in restoring.newer(model) if x.person_id in person_ids)
    valid = [each.secret_hash for each in restoring.newer(CalendarAddress)]
    ended = CalendarAddress.person_id.in_(person_ids), CalendarAddress.secret_hash.not_in(valid)
    session.execute(delete(CalendarAddress).where(*ended))


def _newer_posts(restoring: Restoring) -> defaultdict[str, dict[Acting, Post]]:
    posts: defaultdict[str, dict[Acting, Post]] = defaultdict(dict)
    found: list[Post] = [*restoring.newer(Membership), *restoring.newer(Staff)]
    for post in found:
        posts[post.person_id][_place(post)] = post
    return posts


def _stored_posts(restoring: Restoring, person_id: str) -> Posts:
    scalars = restoring.work.session.scalars
    found: list[Post] = [
        *scalars(select(Membership).filter_by(person_id=person_id)),
        *scalars(select(Staff).filter_by(person_id=person_id)),
    ]
    return {_place(post): post for post in found}


def _place(post: Post) -> Acting:
    return Acting(post.utility, post.firm_id if isinstance(post, Membership) else "")


def _administers(post: Post) -> bool:
    return not post.locked_at and not {"administrator", "firm_admin"}.isdisjoint(post.roles)


def _firm(restoring: Restoring, place: Acting) -> str:
    firm = restoring.work.session.get(FirmAtUtility, (place.firm_id, place.utility))
    return firm.name if firm else ""


def _first(utilities: Sequence[str]) -> str:
    return next(iter(utilities), "")
