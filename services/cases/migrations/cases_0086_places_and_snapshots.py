"""Key streets by one spelling, convert former municipality numbers, and make billing the master."""

import json
from itertools import groupby

from alembic import op
from sqlalchemy import Connection, text

from services.cases.meters.rules import Fact, derive
from services.chassis import clock
from services.chassis.norway.cadastral_cells import renumbered
from services.chassis.norway.places import parse_street
from services.chassis.norway.same_place import Place
from services.chassis.norway.streets import street_keys_in

revision = "cases_0086"
down_revision = "cases_0085"
branch_labels = None
depends_on = None

SCHEMA = """
CREATE TABLE meter_listing (
    utility text NOT NULL,
    key text NOT NULL,
    as_of date NOT NULL,
    upload text NOT NULL,
    CONSTRAINT pk_meter_listing PRIMARY KEY (utility, key))
"""
FORMER = """
CREATE TEMPORARY TABLE former AS
SELECT utility, key AS number, value AS present
FROM jsonb_each_text(:numbers),
    (SELECT utility FROM staged_case UNION SELECT utility FROM meter_fact) AS importing
WHERE NOT EXISTS (SELECT FROM zone_area z WHERE z.utility = importing.utility AND kommunenr = key)
"""
RENUMBER = """
UPDATE meter_fact m SET kommunenr = present FROM former f
WHERE (m.utility, m.kommunenr) = (f.utility, f.number);
UPDATE "case" c SET
    form = CAST(replace(CAST(form AS text), '"kommunenr": "' || f.number || '"',
        '"kommunenr": "' || present || '"') AS jsonb),
    property_text = replace(property_text, ' ' || f.number || '-', ' ' || present || '-')
FROM staged_case s, former f
WHERE s.case_id = c.id AND f.utility = c.utility
    AND f.number = substring(property_text FROM ' (\\d{4})-\\d+/');
DROP TABLE former
"""
UNSERVED = """
UPDATE staged_case s SET state = 'unread' FROM "case" c
WHERE s.case_id = c.id AND substring(property_text FROM ' (\\d{4})-\\d+/') <> ALL (
    SELECT kommunenr FROM zone_area z WHERE z.utility = c.utility)
    AND c.utility IN (SELECT utility FROM zone_area)
"""
"""The import reads these rows again, and lists them as ready or with their error."""
SEARCH = """
UPDATE "case" c SET answers_text = ltrim(answers_text || ' ' || keys.value)
FROM jsonb_each_text(:keys) AS keys WHERE c.id = keys.key
"""
STREETS = """
UPDATE meter_fact SET street = keys.value FROM jsonb_each_text(:keys) AS keys
WHERE address = keys.key AND street <> keys.value
"""
SNAPSHOTS = """
UPDATE meter_fact SET kind = CASE kind WHEN 'disputed' THEN 'imported' ELSE 'corrected' END
WHERE kind IN ('disputed', 'disputed_correction');
UPDATE meter_fact m SET recorded_on = day FROM (
    SELECT id, coalesce(removed_on, read_on) AS day,
        max(coalesce(removed_on, read_on)) OVER (PARTITION BY utility, key ORDER BY id) AS latest
    FROM meter_fact WHERE kind = 'imported') AS rows
WHERE m.id = rows.id AND day < latest
"""
"""A row that was older than one imported before it did not count, so it gets its own date."""
FACTS = """
SELECT utility, coalesce(is_removed, false), key, number, kind, kommunenr, plot, fnr, snr, address,
    reading, read_on, removed_on, recorded_on
FROM meter_fact LEFT JOIN meter_flag USING (utility, key) ORDER BY utility, key, id
"""
CORRECTION = """
INSERT INTO meter_fact (utility, key, number, kind, kommunenr, plot, fnr, snr, address, street,
    removed_on, recorded_on, case_number)
VALUES (:utility, :key, :number, 'corrected', :kommunenr, :plot, :fnr, :snr, :address, :street,
    :removed_on, :today, '')
"""
FLAG = "INSERT INTO meter_flag VALUES (:utility, :key, :is_removed, :has_conflict)"
BATCH = 10_000


def upgrade() -> None:
    op.execute(SCHEMA)
    convert()


def convert() -> None:
    connection = op.get_bind()
    connection.execute(text(FORMER), {"numbers": json.dumps(renumbered())})
    for statement in (RENUMBER, UNSERVED, SNAPSHOTS):
        connection.execute(text(statement))
    places = text("""SELECT id, property_text FROM "case" WHERE property_text <> ''""")
    for cases in connection.execute(places).partitions(BATCH):
        keys = {x: " ".join(found) for x, place in cases if (found := street_keys_in(place))}
        connection.execute(text(SEARCH), {"keys": json.dumps(keys)})
    addresses = connection.scalars(text("SELECT DISTINCT address FROM meter_fact"))
    streets = {each: parse_street(each).street_key for each in addresses}
    connection.execute(text(STREETS), {"keys": json.dumps(streets)})
    _derive_again(connection)


def _derive_again(connection: Connection) -> None:
    """Flag the meters by the new rules. A correction retains a state that they would change."""
    corrections, flags = [], []
    stored = connection.execute(text(FACTS)).all()
    for (utility, was_removed, key), rows in groupby(stored, lambda row: row[:3]):
        facts = [Fact._make((*x[2:5], Place(*x[5:10]), *x[10:])) for x in rows]
        meter, own = derive(facts), {"utility": utility, "key": key}
        if was_removed != bool(meter.removed_on):
            days = [each.removed_on for each in facts if each.removed_on and was_removed]
            meter = meter._replace(removed_on=max(days, default=None), conflict=None)
            place = {**meter.place._asdict(), "street": meter.place.street.street_key}
            state = {"number": meter.number, "removed_on": meter.removed_on, "today": clock.today()}
            corrections.append(own | place | state)
        if meter.removed_on or meter.conflict:
            flags.append(own | {"is_removed": was_removed, "has_conflict": bool(meter.conflict)})
    connection.execute(text("DELETE FROM meter_flag"))
    for statement, values in ((CORRECTION, corrections), (FLAG, flags)):
        if values:
            connection.execute(text(statement), values)
