"""Store outages and advisories with their facts, and what each subscriber was last sent."""

from alembic import op

revision = "notify_0043"
down_revision = "notify_0042"
branch_labels = None
depends_on = None

_TABLES = """
    ALTER TABLE shut_off ADD COLUMN kind text NOT NULL DEFAULT 'closure',
        ADD COLUMN place text NOT NULL DEFAULT '',
        ADD COLUMN is_tracked boolean NOT NULL DEFAULT true, ADD COLUMN of_order text,
        ADD COLUMN order_phase text NOT NULL DEFAULT '', ADD COLUMN order_changed_at timestamptz;
    UPDATE shut_off SET of_order = order_id, order_phase = phase,
        place = coalesce((SELECT area FROM public_notice WHERE notice_id = shut_off.matter), '');
    CREATE UNIQUE INDEX ix_outage_order ON shut_off (of_order);
    CREATE INDEX ix_outage_off ON shut_off (utility) WHERE phase = 'off' AND is_tracked;
    CREATE TEMPORARY VIEW outage AS
    SELECT order_id AS id, of_order AS order_id, utility, kind, place, phase, is_tracked, starts_at,
        matter, to_firms, revision, order_phase
    FROM shut_off;
    CREATE TABLE outage_fact (
        id text COLLATE "C" NOT NULL, outage_id text NOT NULL, at timestamptz NOT NULL,
        kind text NOT NULL, source text NOT NULL, source_id text NOT NULL, part text NOT NULL,
        shapes jsonb NOT NULL, CONSTRAINT pk_outage_fact PRIMARY KEY (id),
        CONSTRAINT fk_outage_fact_outage_id FOREIGN KEY (outage_id)
            REFERENCES shut_off (order_id) ON DELETE CASCADE);
    CREATE INDEX ix_outage_fact_outage ON outage_fact (outage_id);
    CREATE TABLE office (
        utility text NOT NULL, revision bigint NOT NULL, decides_alone boolean NOT NULL,
        CONSTRAINT pk_office PRIMARY KEY (utility));
    ALTER TABLE public_notice ADD COLUMN outage_id text, ADD COLUMN extent text,
        ADD COLUMN postponed boolean NOT NULL DEFAULT false;
    ALTER TABLE address_subscription ADD COLUMN last_sent jsonb NOT NULL DEFAULT '{}';
    ALTER TABLE incident ADD COLUMN outage_ids text[] NOT NULL DEFAULT '{}';
    CREATE INDEX ix_incident_outages ON incident USING gin (outage_ids)
"""
_FROM_NOTICES = """
    UPDATE public_notice SET postponed = true WHERE title ->> 'nb' LIKE 'Stengingen er utsatt%';
    UPDATE public_notice SET outage_id = order_id
    WHERE order_id IN (SELECT id FROM outage) AND kind !~ '^(boil_water|flood)';
    INSERT INTO outage (id, utility, kind, place, phase, is_tracked, starts_at, matter, to_firms,
        revision, order_phase)
    SELECT matter, utility,
        CASE WHEN kind ~ '^boil_water' THEN 'advisory' WHEN kind = 'flood' THEN 'flood'
            ELSE 'closure' END,
        area,
        CASE WHEN kind IN ('planned_closure', 'changed_time') THEN 'confirmed'
            WHEN kind = 'closure_cancelled' THEN 'cancelled'
            WHEN kind IN ('water_back', 'boil_water_lifted') THEN 'restored' ELSE 'off' END,
        incident IS NOT NULL AND kind !~ '^(boil_water|flood)', starts_at, matter, false, 0, ''
    FROM public_notice
    WHERE outage_id IS NULL AND published_at IS NOT NULL AND followed_at IS NULL;
    UPDATE public_notice SET outage_id = matter
    WHERE outage_id IS NULL AND matter IN (SELECT id FROM outage)
"""
_FROM_INCIDENTS = """
    UPDATE incident SET outage_ids = linked.ids FROM (
        SELECT reference, array_agg(DISTINCT id) AS ids FROM (
            SELECT reference, id FROM incident JOIN outage ON id = facts ->> 'order_id'
            UNION SELECT incident, id FROM public_notice JOIN outage ON id = outage_id
            WHERE outage.kind = 'closure' AND incident IS NOT NULL) AS links
        GROUP BY reference) AS linked
    WHERE linked.reference = incident.reference;
    CREATE TEMPORARY TABLE logged ON COMMIT DROP AS
    SELECT DISTINCT ON (1) coalesce(part_of, reference) AS whole, at, kind <> 'turn_on' AS is_off
    FROM incident_entry JOIN incident USING (reference)
    WHERE kind IN ('shut_off', 'leave_off', 'turn_on') ORDER BY 1, at DESC, id DESC;
    CREATE TEMPORARY TABLE linked ON COMMIT DROP AS
    SELECT coalesce(part_of, reference) AS whole, unnest(outage_ids) AS id FROM incident;
    UPDATE outage SET phase = 'restored' FROM linked JOIN logged USING (whole)
    WHERE outage.id = linked.id AND phase = 'off' AND order_id IS NULL AND NOT is_off
        AND at > (SELECT max(published_at) FROM public_notice WHERE outage_id = outage.id);
    WITH unrecorded AS (
        INSERT INTO outage (id, utility, kind, place, phase, is_tracked, starts_at, to_firms,
            revision, order_phase)
        SELECT reference, utility, 'closure',
            coalesce(nullif(trim(substring(report #>> '{place,address}', '^[^0-9,]*')), ''),
                reference),
            CASE WHEN is_off THEN 'off' ELSE 'restored' END, true, at, false, 0, ''
        FROM logged JOIN incident ON reference = whole
        WHERE NOT EXISTS (SELECT FROM linked JOIN outage USING (id)
            WHERE linked.whole = logged.whole AND (phase = 'off' OR NOT is_off))
        RETURNING id)
    UPDATE incident SET outage_ids = outage_ids || reference FROM unrecorded WHERE reference = id
"""
_FACTS = """
    UPDATE outage SET is_tracked = false
    WHERE phase = 'off' AND order_id IS NOT NULL AND starts_at < now() - interval '30 days'
        AND NOT EXISTS (SELECT FROM incident WHERE outage.id = ANY(outage_ids));
    INSERT INTO outage_fact (id, outage_id, at, kind, source, source_id, part, shapes)
    SELECT md5(id), id, least(starts_at, now()),
        CASE phase WHEN 'off' THEN 'off' WHEN 'restored' THEN 'on'
            WHEN 'cancelled' THEN 'undone' WHEN 'postponed' THEN 'undone' ELSE 'planned' END,
        CASE WHEN order_id IS NOT NULL THEN 'order' WHEN is_tracked THEN 'incident'
            ELSE 'notice' END,
        id, '',
        coalesce((SELECT shapes FROM public_notice
            WHERE outage_id = outage.id AND published_at IS NOT NULL AND shapes <> '[]'
            ORDER BY published_at DESC LIMIT 1), '[]')
    FROM outage
"""
_LAST_SENT = """
    UPDATE address_subscription SET last_sent = sent.marks FROM (
        SELECT subscription_id, jsonb_object_agg(latest.outage_id, '?'::text) AS marks
        FROM public_notice AS latest
        JOIN public_notice AS earlier USING (utility, matter)
        CROSS JOIN jsonb_array_elements(earlier.shapes) AS ring
        JOIN address_subscription USING (utility)
        WHERE latest.published_at IS NOT NULL AND latest.followed_at IS NULL
            AND earlier.published_at IS NOT NULL
            AND (latest.postponed OR coalesce(latest.shown_until > now() - interval '7 days', true))
            AND point(lon, lat) <@ CAST((
                SELECT string_agg(format('(%s,%s)', corner -> 'lon', corner -> 'lat'), ',')
                FROM jsonb_array_elements(ring) AS corner) AS polygon)
        GROUP BY subscription_id) AS sent
    WHERE sent.subscription_id = address_subscription.subscription_id
"""


def upgrade() -> None:
    """Each outage starts with one fact: its phase. Nothing is published or sent.

    A shut-off that had left the lists after 30 days stays off them.
    """
    for statements in (_TABLES, _FROM_NOTICES, _FROM_INCIDENTS, _FACTS, _LAST_SENT):
        op.execute(statements)
    op.execute("DROP VIEW outage")
