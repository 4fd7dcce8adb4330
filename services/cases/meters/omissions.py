"""Meters that billing's latest file lacks, although it has another meter at their place."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from sqlalchemy import exists, or_, select, text
from sqlalchemy.orm import Session

from services.cases.meters import register
from services.cases.meters.model import MeterFact, MeterListing
from services.cases.meters.rules import BOOKED_WITHIN, Fact, derive
from services.chassis.norway.same_place import Place

_LIST = text("""
INSERT INTO meter_listing SELECT :utility, unnest(CAST(:keys AS text[])), :as_of, :upload
ON CONFLICT (utility, key) DO UPDATE SET as_of = excluded.as_of, upload = excluded.upload
WHERE excluded.as_of >= meter_listing.as_of
""")


def flag(session: Session, utility: str, rows: Sequence[Fact], as_of: date, upload: str) -> None:
    """Record a batch of a file, and flag the meters that it omits. A later batch may clear them."""
    keys = list({each.key for each in rows})
    session.execute(_LIST, {"utility": utility, "keys": keys, "as_of": as_of, "upload": upload})
    places = defaultdict[str, set[Place]](set)
    for place in (each.place for each in rows if not each.removed_on):
        for key in _keys_of(place):
            places[key].add(place)
    is_listed = exists().where(
        (MeterListing.utility == utility) & (MeterListing.key == MeterFact.key),
        (MeterListing.as_of > as_of)
        | (MeterListing.as_of == as_of) & (MeterListing.upload == upload),
    )
    is_near = or_(*(register.is_among(x, places) for x in (MeterFact.plot, MeterFact.street)))
    near = select(MeterFact.key).where(MeterFact.utility == utility, is_near, ~is_listed)
    omitted, unlisted = [], session.scalars(near.distinct()).all()
    for facts in register.facts_of(session, utility, unlisted).values():
        last = facts[-1]
        is_due = not last.is_job or last.recorded_on + BOOKED_WITHIN <= as_of
        if is_due and last.kind != "corrected" and not (meter := derive(facts)).removed_on:
            there = (x for key in _keys_of(meter.place) for x in places.get(key, ()))
            if any(map(meter.place.may_be, there)):
                omitted.append(meter._replace(conflict=meter.conflict or "unknown"))
    register.set_flags(session, utility, omitted)


def _keys_of(place: Place) -> list[str]:
    return [each for each in (place.plot, place.street.street_key) if each]
