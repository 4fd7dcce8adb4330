"""Store price lists and invoice lines."""

from alembic import op

revision = "cases_0056"
down_revision = "cases_0055"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """The previous release ignores both tables."""
    op.execute(
        """
        CREATE TABLE price (
            id varchar NOT NULL, utility varchar NOT NULL, item varchar NOT NULL,
            applies_at timestamptz NOT NULL, amount_ore integer NOT NULL,
            vat_percent integer NOT NULL, set_by varchar NOT NULL,
            CONSTRAINT pk_price PRIMARY KEY (id),
            CONSTRAINT uq_price_utility_item_applies_at UNIQUE (utility, item, applies_at));
        CREATE TABLE fee_line (
            id text COLLATE "C" NOT NULL, utility varchar NOT NULL, case_id varchar NOT NULL,
            cause varchar NOT NULL, at timestamptz NOT NULL, kind text NOT NULL,
            item varchar NOT NULL, title jsonb NOT NULL, case_number varchar NOT NULL,
            order_number varchar NOT NULL, firm_name varchar NOT NULL, firm_orgnr varchar NOT NULL,
            client varchar NOT NULL, place varchar NOT NULL, own_reference varchar NOT NULL,
            amount_ore integer NOT NULL, vat_percent integer NOT NULL, credits varchar,
            reason varchar NOT NULL,
            CONSTRAINT pk_fee_line PRIMARY KEY (id),
            CONSTRAINT uq_fee_line_case_id_cause UNIQUE (case_id, cause),
            CONSTRAINT uq_fee_line_credits UNIQUE (credits));
        CREATE INDEX ix_fee_line_period ON fee_line (utility, at, id)
        """
    )
