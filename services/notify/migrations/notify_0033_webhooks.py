"""Add webhooks and their delivery log."""

from alembic import op

revision = "notify_0033"
down_revision = "notify_0032"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Only new tables."""
    op.execute(
        """
        CREATE TABLE webhook (
            webhook_id text NOT NULL, utility text NOT NULL, firm_id text NOT NULL,
            name text NOT NULL, url text NOT NULL, types jsonb NOT NULL,
            sealed_secret text NOT NULL, sealed_previous text, rotated_at timestamptz, key_id text,
            created_at timestamptz NOT NULL, paused text, failures integer NOT NULL,
            failing_since timestamptz, slow boolean NOT NULL, next_at timestamptz NOT NULL,
            leased_until timestamptz,
            CONSTRAINT pk_webhook PRIMARY KEY (webhook_id));
        CREATE INDEX ix_webhook_owner ON webhook (utility, firm_id);
        CREATE TABLE webhook_delivery (
            delivery_id text NOT NULL, webhook_id text NOT NULL, change_id text,
            sequence bigint NOT NULL, payload jsonb NOT NULL, state text NOT NULL,
            created_at timestamptz NOT NULL, next_at timestamptz NOT NULL,
            rejected_since timestamptz, attempt_count integer NOT NULL, attempts jsonb NOT NULL,
            CONSTRAINT pk_webhook_delivery PRIMARY KEY (delivery_id),
            CONSTRAINT fk_webhook_delivery_webhook_id FOREIGN KEY (webhook_id)
                REFERENCES webhook (webhook_id) ON DELETE CASCADE);
        CREATE UNIQUE INDEX uq_webhook_delivery_change ON webhook_delivery (webhook_id, change_id);
        CREATE INDEX ix_webhook_delivery_log ON webhook_delivery (webhook_id, created_at, sequence);
        CREATE INDEX ix_webhook_delivery_pending ON webhook_delivery (webhook_id, sequence)
            WHERE state = 'pending';
        CREATE INDEX ix_webhook_delivery_created_at ON webhook_delivery (created_at)
        """
    )
