"""Link public notices to shut-off orders, and store residents' subscriptions to addresses."""

from alembic import op

revision = "notify_0036"
down_revision = "notify_0035"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The previous release ignores the new tables and leaves the new columns NULL."""
    op.execute(
        """
        ALTER TABLE public_notice
            ADD COLUMN order_id text, ADD COLUMN alert_at timestamptz, ADD COLUMN alerted_upto text;
        CREATE INDEX ix_public_notice_alert ON public_notice (alert_at) WHERE alert_at IS NOT NULL;
        CREATE TABLE shut_off (
            order_id text NOT NULL, utility text NOT NULL, revision integer NOT NULL,
            phase text NOT NULL, starts_at timestamptz, ends_at timestamptz, matter text,
            to_firms boolean NOT NULL,
            CONSTRAINT pk_shut_off PRIMARY KEY (order_id));
        CREATE TABLE address_subscription (
            subscription_id text COLLATE "C" NOT NULL, utility text NOT NULL,
            recipient_key text NOT NULL, mobile text NOT NULL, email text NOT NULL,
            language text NOT NULL, address text NOT NULL,
            lat double precision NOT NULL, lon double precision NOT NULL,
            code_hash text NOT NULL, wrong_codes integer NOT NULL,
            asked_at timestamptz NOT NULL, confirmed_at timestamptz,
            CONSTRAINT pk_address_subscription PRIMARY KEY (subscription_id));
        CREATE INDEX ix_address_subscription_position ON address_subscription (utility, lat);
        CREATE INDEX ix_address_subscription_recipient ON address_subscription (recipient_key)
        """
    )
