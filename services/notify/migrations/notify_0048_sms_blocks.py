"""Store which phones have blocked our SMS."""

from alembic import op

revision = "notify_0048"
down_revision = "notify_0047"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE sms_block (
            phone text NOT NULL,
            blocked boolean NOT NULL,
            since timestamptz NOT NULL,
            CONSTRAINT pk_sms_block PRIMARY KEY (phone)
        )
        """
    )
