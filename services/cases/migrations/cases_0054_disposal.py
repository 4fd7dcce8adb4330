"""Allow the deletion of an ended case whose disposal is recorded."""

from alembic import context, op

revision = "cases_0054"
down_revision = "cases_0053"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The record of a disposal cannot be changed or deleted, so no deletion is without a trace."""
    service = context.config.attributes["service"]
    op.execute(
        f"""
        CREATE TABLE disposed_case (
            id text NOT NULL, utility text NOT NULL, number text NOT NULL, at timestamptz NOT NULL,
            CONSTRAINT pk_disposed_case PRIMARY KEY (id));
        DO $$ BEGIN
            IF EXISTS (SELECT FROM pg_roles WHERE rolname = '{service}') THEN
                REVOKE UPDATE, DELETE ON disposed_case FROM "{service}";
            END IF;
        END $$
        """
    )
    op.execute(
        """
        CREATE OR REPLACE FUNCTION ensure_of_practice() RETURNS trigger LANGUAGE plpgsql
            SET search_path = public AS $$
        BEGIN
            IF NOT EXISTS (
                SELECT FROM "case" WHERE id = OLD.case_id AND (utility LIKE '%-%' OR (
                    status IN ('refused', 'dismissed', 'closed', 'closed_unanswered', 'withdrawn',
                        'lapsed')
                    AND EXISTS (SELECT FROM disposed_case WHERE id = OLD.case_id)))
            ) THEN
                RAISE 'only a practice case or a disposed case can be deleted'
                    USING ERRCODE = 'insufficient_privilege';
            END IF;
            RETURN OLD;
        END $$
        """
    )
