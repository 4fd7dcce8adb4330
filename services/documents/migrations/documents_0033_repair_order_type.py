"""Give repair orders their own case type."""

from alembic import op

revision = "documents_0033"
down_revision = "documents_0032"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """What the public journal left out of `PALEGG` it also leaves out of the new type."""
    op.execute("""
        UPDATE case_access SET type = 'UTBEDRING'
        WHERE type = 'PALEGG' AND type_title = 'Pålegg om utbedring' AND firm_id = ''
    """)
    op.execute("""
        UPDATE public_journal SET omitted_types = omitted_types || '"UTBEDRING"'
        WHERE omitted_types ? 'PALEGG'
    """)
    op.execute("""
        UPDATE public_journal SET types_without_address = types_without_address || '"UTBEDRING"'
        WHERE types_without_address ? 'PALEGG'
    """)
