"""Owners, cases that staff start, meters and deemed grants."""

from alembic import op

revision = "cases_0070"
down_revision = "cases_0069"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the columns and tables."""
    op.execute("""
        ALTER TABLE "case" ADD COLUMN addressee jsonb, ADD COLUMN owner jsonb,
            ADD COLUMN repair jsonb, ADD COLUMN deemed_checked_at timestamptz,
            ADD COLUMN deemed_warning text
    """)
    op.execute("ALTER TABLE utility_rules ADD COLUMN owner_confirms jsonb NOT NULL DEFAULT '[]'")
    op.execute("""
        CREATE TABLE owner_link (
            secret_hash text NOT NULL,
            utility text NOT NULL,
            case_id text NOT NULL,
            generation text NOT NULL,
            expires_at timestamptz NOT NULL,
            CONSTRAINT pk_owner_link PRIMARY KEY (secret_hash))
    """)
    op.execute("CREATE INDEX ix_owner_link_case ON owner_link (case_id)")
    op.execute("""
        CREATE TABLE meter (
            utility text NOT NULL,
            key text NOT NULL,
            number text NOT NULL,
            kommunenr text NOT NULL,
            plot text NOT NULL,
            address text NOT NULL,
            reading double precision,
            read_on date,
            removed_on date,
            CONSTRAINT pk_meter PRIMARY KEY (utility, key))
    """)
    op.execute("CREATE INDEX ix_meter_plot ON meter (utility, plot)")
    op.execute("CREATE INDEX ix_meter_address ON meter (utility, address)")
    op.execute("""
        CREATE TABLE meter_lookup (
            utility text NOT NULL,
            firm_id text NOT NULL,
            place text NOT NULL,
            at timestamptz NOT NULL,
            CONSTRAINT pk_meter_lookup PRIMARY KEY (utility, firm_id, place))
    """)
    op.execute("""
        CREATE TABLE meter_swap (
            case_id text NOT NULL,
            position integer NOT NULL,
            utility text NOT NULL,
            line jsonb NOT NULL,
            replaced jsonb NOT NULL,
            export integer,
            CONSTRAINT pk_meter_swap PRIMARY KEY (case_id, position))
    """)
    op.execute("CREATE INDEX ix_meter_swap_export ON meter_swap (utility, export)")
    op.execute("""
        CREATE TABLE meter_export (
            utility text NOT NULL,
            number integer NOT NULL,
            at timestamptz NOT NULL,
            swaps integer NOT NULL,
            CONSTRAINT pk_meter_export PRIMARY KEY (utility, number))
    """)
