"""Store each restore of a backup, with its report and its tasks."""

from alembic import op

revision = "chassis_0005"
down_revision = "chassis_0004"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """`restore_row` exists already if a backup from before this migration was just restored."""
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS restore_row (
            restore_id text, source text, position bigint, data jsonb NOT NULL,
            CONSTRAINT pk_restore_row PRIMARY KEY (restore_id, source, position));

        CREATE TABLE restore (
            id text CONSTRAINT pk_restore PRIMARY KEY, backup_at timestamptz NOT NULL,
            last_event_at timestamptz NOT NULL, at timestamptz NOT NULL,
            is_complete boolean NOT NULL, floors jsonb NOT NULL);

        CREATE TABLE restore_task (
            restore_id text, utility text, role text, done_at timestamptz, done_by text NOT NULL,
            CONSTRAINT pk_restore_task PRIMARY KEY (restore_id, utility, role));

        CREATE TABLE restore_finding (
            id text COLLATE "C" CONSTRAINT pk_restore_finding PRIMARY KEY,
            restore_id text NOT NULL, utility text NOT NULL, kind text NOT NULL,
            subject text NOT NULL, at timestamptz NOT NULL, subject_id text NOT NULL,
            detail text NOT NULL, inform text NOT NULL);
        """
    )
