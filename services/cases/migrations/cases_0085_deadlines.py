"""Store a case's deadlines and ending as facts, and count appeal periods from arrival."""

from datetime import date, datetime, timedelta

from alembic import op
from sqlalchemy import text

from services.chassis.clock import OSLO
from services.chassis.norway import add_working_days, end_of_day, push_to_working_day

revision = "cases_0085"
down_revision = "cases_0084"
branch_labels = None
depends_on = None

SCHEMA = """
ALTER TABLE "case" ADD COLUMN estimated_by timestamptz, ADD COLUMN due_kind text,
    ADD COLUMN documentation_due_at timestamptz, ADD COLUMN work_due_at timestamptz,
    ADD COLUMN chase_at timestamptz, ADD COLUMN ending jsonb, ADD COLUMN order_task text;
ALTER TABLE work_order ADD COLUMN reminded_at timestamptz;
CREATE INDEX ix_case_chase ON "case" (chase_at)
    WHERE status IN ('approved', 'approved_with_conditions', 'under_construction');
CREATE INDEX ix_work_order_unanswered ON work_order (starts_at) WHERE status = 'sent'
"""
DEADLINES = """
UPDATE "case" SET
    documentation_due_at = CASE WHEN status IN ('completion_reported', 'documentation_returned')
        AND ball = 'firm' OR status = 'appealed'
        AND appeal ->> 'status_before' IN ('completion_reported', 'documentation_returned')
        THEN due_at END,
    due_kind = CASE
        WHEN ball = 'firm' AND status IN ('approved', 'approved_with_conditions',
            'under_construction') THEN 'correction'
        WHEN due_at IS NULL OR status = 'appealed' THEN NULL
        WHEN status = 'information_requested' THEN 'reply'
        WHEN ball = 'firm' THEN 'documentation'
        WHEN lifecycle = 'repair' AND status <> 'closed' THEN 'compliance'
        WHEN due_at = asked_at THEN 'question'
        WHEN status IN ('approved', 'approved_with_conditions', 'under_construction')
            THEN 'redelivery' END
WHERE submitted_at IS NOT NULL AND (due_at IS NOT NULL OR ball = 'firm')
"""
ENDINGS = """
UPDATE "case" c SET ending = jsonb_build_object(
    'kind', CASE WHEN effects ->> 'closed_from' IS NOT NULL THEN 'permit_ended'
        WHEN stage = 'not_accepted' THEN 'not_accepted' ELSE 'closed' END,
    'status_before', coalesce((
        SELECT status FROM case_history WHERE case_id = c.id
            AND status NOT IN ('appealed', 'closed') ORDER BY sequence DESC LIMIT 1), 'received'))
WHERE status = 'closed' OR status = 'appealed' AND appeal ->> 'status_before' = 'closed'
"""
TASKS = """
UPDATE "case" c SET order_task = task FROM (
    SELECT case_id, min(CASE WHEN status IN ('postponed', 'sent') THEN 'new_time'
        ELSE 'warn_neighbours' END) AS task
    FROM work_order WHERE status = 'postponed' OR status = 'sent' AND ends_at < now()
        OR status IN ('accepted', 'planned') AND details #>> '{affected,told_by}' = 'firm'
    GROUP BY case_id) o
WHERE c.id = o.case_id AND c.stage IS DISTINCT FROM 'held' AND c.status IN ('approved',
    'approved_with_conditions', 'under_construction', 'completion_reported',
    'documentation_returned');
UPDATE "case" SET interim_due_at = NULL WHERE status = 'appealed' AND interim_due_at IS NOT NULL;
UPDATE work_order SET reminded_at = now() WHERE status = 'sent' AND ends_at < now();
UPDATE duty SET remind_at = due_at + interval '1 month' * (terms ->> 'every_months')::int
    - interval '4 weeks' + interval '1 day'
WHERE answered_at IS NULL AND remind_at IS NULL AND terms ->> 'every_months' IS NOT NULL
"""
POSTED = """
SELECT id, decision ->> 'appeal_until', appeal ->> 'appeal_until', appeal ->> 'received_at', (
    SELECT facts ->> 'sent_on' FROM case_history WHERE case_id = c.id AND action = 'post_letter'
        AND facts ->> 'document_id' = c.appeal_notice ORDER BY sequence DESC LIMIT 1)
FROM "case" c WHERE appeal_notice <> '' AND decision ->> 'appeal_until' IS NOT NULL
"""
PERIOD = """
UPDATE "case" SET decision = decision || jsonb_build_object('appeal_until', CAST(:until AS text)),
    appeal = CASE WHEN :is_timely AND status = 'appealed' AND appeal ->> 'state' = 'late'
        THEN appeal || jsonb_build_object('state', 'in_time', 'appeal_until', CAST(:until AS text))
        ELSE appeal END
WHERE id = :id
"""


def upgrade() -> None:
    op.execute(SCHEMA)
    fill()


def fill() -> None:
    for statement in (DEADLINES, ENDINGS, TASKS):
        op.execute(statement)
    connection = op.get_bind()
    for case_id, stored, appealed_by, received_at, sent_on in connection.execute(
        text(POSTED)
    ).all():
        if sent_on:
            until = _from_arrival(date.fromisoformat(sent_on), datetime.fromisoformat(stored))
            is_timely = bool(appealed_by) and datetime.fromisoformat(received_at) < until
            values = {"id": case_id, "until": until.isoformat(), "is_timely": is_timely}
            connection.execute(text(PERIOD), values)


def _from_arrival(sent_on: date, stored: datetime) -> datetime:
    """The stored period is whole weeks from the posting, moved less than a week past holidays."""
    last_day = stored.astimezone(OSLO).date() - timedelta(days=1)
    weeks = timedelta(weeks=(last_day - sent_on).days // 7)
    return end_of_day(push_to_working_day(add_working_days(sent_on, 3) + weeks))
