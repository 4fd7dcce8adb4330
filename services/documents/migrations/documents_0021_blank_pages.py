"""Record whether a page picture is blank."""

from alembic import op

revision = "documents_0021"
down_revision = "documents_0020"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Existing pictures get NULL and are redrawn on their next view, as are failed previews."""
    op.execute("ALTER TABLE page_picture ADD is_blank boolean")
    op.execute(
        "UPDATE document SET pages = NULL"
        " WHERE pages = 0 AND media_type IN ('image/heic', 'image/tiff', 'image/vnd.dxf')"
    )
