"""Index the meter numbers of submitted cases."""

from alembic import op

revision = "cases_0049"
down_revision = "cases_0048"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Expression indexes cover existing cases without rewriting them, and are built concurrently.

    `meter_key` ignores case, punctuation, spaces and leading zeros. It is null for a placeholder
    such as "ukjent" or "0000", which must not match other cases.
    """
    op.execute(
        """
        CREATE OR REPLACE FUNCTION meter_key(number text) RETURNS text
            LANGUAGE sql IMMUTABLE PARALLEL SAFE
            AS $$ SELECT CASE WHEN number ~ '[1-9]' THEN
                ltrim(upper(regexp_replace(number, '[^0-9A-Za-z]', '', 'g')), '0') END $$
        """
    )
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for field in ("old_meter_number", "new_meter_number"):
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS ix_case_{field}")
            op.execute(
                f"""
                CREATE INDEX CONCURRENTLY ix_case_{field} ON "case"
                    (utility, meter_key(form ->> '{field}'), submitted_at)
                    WHERE submitted_at IS NOT NULL AND form ? '{field}'
                """
            )
        op.execute("RESET lock_timeout")
