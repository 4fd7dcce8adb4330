"""Alert subscribers separately by SMS and by mail, and store where a report's address is."""

from alembic import op

revision = "notify_0047"
down_revision = "notify_0046"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """A notice that is being sent continues where it was, on both channels."""
    op.execute(
        """
        CREATE TABLE alert_run (
            notice_id text COLLATE "C" NOT NULL, channel text NOT NULL, utility text NOT NULL,
            due_at timestamptz NOT NULL, after text NOT NULL, batches integer NOT NULL,
            CONSTRAINT pk_alert_run PRIMARY KEY (notice_id, channel),
            CONSTRAINT fk_alert_run_notice_id FOREIGN KEY (notice_id)
                REFERENCES public_notice (notice_id) ON DELETE CASCADE);
        INSERT INTO alert_run
        SELECT notice_id, channel, utility, alert_at, coalesce(alerted_upto, ''), 0
        FROM public_notice, unnest(ARRAY['sms', 'email']) AS channel WHERE alert_at IS NOT NULL;
        ALTER TABLE public_notice DROP COLUMN alert_at, DROP COLUMN alerted_upto;
        ALTER TABLE shut_off DROP COLUMN order_changed_at;
        ALTER TABLE incident ADD COLUMN located jsonb
        """
    )
