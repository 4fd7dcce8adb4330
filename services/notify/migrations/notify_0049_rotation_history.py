"""Store when each rotation was saved and removed, so that past shifts keep their holders."""

from alembic import op

revision = "notify_0049"
down_revision = "notify_0048"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """An existing rotation has no `saved_at`, and so still applies from its start."""
    op.execute(
        """
        ALTER TABLE duty_rotation
            ADD id text COLLATE "C" NOT NULL DEFAULT replace(gen_random_uuid()::text, '-', ''),
            ADD saved_at timestamptz,
            ADD removed_at timestamptz,
            DROP CONSTRAINT pk_duty_rotation,
            ADD CONSTRAINT pk_duty_rotation PRIMARY KEY (id);
        ALTER TABLE duty_rotation ALTER id DROP DEFAULT;
        CREATE INDEX ix_duty_rotation_utility ON duty_rotation (utility);
        """
    )
