"""Passwordless passkeys, remembered devices and links to Ansattporten."""

from alembic import op

revision = "identity_0026"
down_revision = "identity_0025"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier passkeys remain second factors until they verify their user at a login."""
    op.execute(
        """
        ALTER TABLE passkey ADD verifies_user boolean NOT NULL DEFAULT false;
        ALTER TABLE login_attempt ADD remember boolean NOT NULL DEFAULT false;
        ALTER TABLE login_session ADD remembered boolean NOT NULL DEFAULT false;
        ALTER TABLE utility ADD chosen_remember_days integer;
        CREATE TABLE ansattporten_link (
            person_id text NOT NULL REFERENCES person,
            utility text NOT NULL, subject_hash text NOT NULL,
            linked_at timestamptz NOT NULL, used_at timestamptz,
            CONSTRAINT pk_ansattporten_link PRIMARY KEY (person_id, utility));
        CREATE UNIQUE INDEX uq_ansattporten_link_subject_hash ON ansattporten_link (subject_hash);
        """
    )
