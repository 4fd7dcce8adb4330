"""A search finds a house number with or without a space before its letter."""

from alembic import op

revision = "cases_0042"
down_revision = "cases_0041"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """`7A` and `7 A` both ask for either spelling. No row or index has to be rebuilt."""
    op.execute(
        r"""
        CREATE OR REPLACE FUNCTION beginnings(asked text) RETURNS tsquery
            LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
            AS $$ SELECT coalesce(string_agg('(' || quote_literal(piece)
                    || CASE WHEN at < last OR piece ~ '^([0-9]{1,3}|.)$' THEN '' ELSE ':*' END
                    || CASE WHEN piece ~ '^[0-9]{1,4}[a-z]$'
                       THEN ' | ' || left(piece, -1) || ' & ' || right(piece, 1) ELSE '' END
                    || ')', ' & ' ORDER BY at), '')::tsquery
                FROM (SELECT piece, at, max(at) OVER () AS last
                    FROM regexp_split_to_table(
                        regexp_replace(public.plain_text(asked),
                            '(?<![^\s,;])([0-9]{1,4})\s+([a-z])(?![^\s,;])', '\1\2', 'g'),
                        '[\s,;\x27\x5c]+') WITH ORDINALITY AS split(piece, at)
                    WHERE piece <> '') AS numbered $$
        """
    )
