"""Find a form's answers by role, and list the pluggings that billing never got."""

from alembic import op

revision = "cases_0082"
down_revision = "cases_0081"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Only a plugging's form has a role under another name that SQL reads."""
    op.execute("""
        ALTER TABLE "case" ADD COLUMN role_fields jsonb, ADD COLUMN meaning text;
        UPDATE "case" SET role_fields = '{"old_meter_number": "meter_number", "meter_number": "",
            "old_meter_reading": "meter_reading"}'
        WHERE type = 'PLUG' AND form ? 'meter_number' AND NOT form ? 'old_meter_number';
        INSERT INTO meter_job (case_id, utility, done_on, missing, repeats, is_waiting)
        SELECT id, utility, completed_on, '{}', '', true FROM "case" c
        WHERE type = 'PLUG' AND status = 'closed'
            AND (form ? 'meter_number' OR form @> '{"stop_fees": true}')
            AND EXISTS (SELECT FROM case_history WHERE case_id = c.id
                AND status IN ('approved', 'approved_with_conditions'))
            AND stage IS NULL
            AND coalesce(decision ->> 'outcome', '') NOT IN ('refused', 'dismissed')
        ON CONFLICT DO NOTHING
    """)
