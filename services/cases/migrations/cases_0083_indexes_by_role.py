"""Index answers by their role instead of their field's name."""

from alembic import op

revision = "cases_0083"
down_revision = "cases_0082"
branch_labels = None
depends_on = None


def _field(role: str) -> str:
    return f"COALESCE(role_fields ->> '{role}', '{role}')"


_POSITION = (
    f"(CAST(form -> {_field('properties')} -> 0 ->> '{part}' AS double precision))"
    for part in ("lat", "lon")
)
_TO_BE_BUILT = "status IN ('approved', 'approved_with_conditions', 'under_construction')"
INDEXES = {
    **{
        f"ix_case_{meter}": f"""
            (utility, meter_key(form ->> {_field(f"{meter}_number")}), submitted_at)
            WHERE submitted_at IS NOT NULL AND form ? {_field(f"{meter}_number")}
        """
        for meter in ("old_meter", "new_meter")
    },
    "ix_case_fitter": f"""
        (utility, firm_id, lower(form ->> {_field("responsible_name")}), updated_at, id)
    """,
    "ix_case_position": f"""
        (utility, {", ".join(_POSITION)})
        WHERE submitted_at IS NOT NULL AND (ball <> 'nobody' OR {_TO_BE_BUILT})
    """,
    "ix_case_start": f"(utility, (form ->> {_field('planned_start')})) WHERE {_TO_BE_BUILT}",
}
REPLACED = ("old_meter_number", "new_meter_number", "firm_fitter", "on_map", "planned_start")


def upgrade() -> None:
    """Build the indexes without blocking writes, and drop those that they replace."""
    with op.get_context().autocommit_block():
        op.execute("SET lock_timeout = 0")
        for name, definition in INDEXES.items():
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
            op.execute(f'CREATE INDEX CONCURRENTLY {name} ON "case" {definition}')
        for name in REPLACED:
            op.execute(f"DROP INDEX CONCURRENTLY IF EXISTS ix_case_{name}")
        op.execute("RESET lock_timeout")
