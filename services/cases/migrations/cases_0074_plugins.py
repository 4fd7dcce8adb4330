"""Move the owner and the repair order out of their columns, into records and plugin data."""

from alembic import op

revision = "cases_0074"
down_revision = "cases_0073"
branch_labels = None
depends_on = None

# The history has every answer, also those that a correction reset. Only the latest, if no transfer
# followed it, is known to have the case's present recipient and subject.
ANSWERS = """
INSERT INTO owner_answer
SELECT id, position, at, kind,
    CASE WHEN kind = 'signed' THEN '' WHEN is_present THEN owner ->> 'contact'
        ELSE facts ->> 'via' END,
    CASE WHEN is_present AND transferred_from IS NULL THEN jsonb_build_object(
        'firm_id', firm_id, 'owner', client_text, 'property', property_text,
        'work', coalesce(form ->> 'description', '')) END,
    coalesce(facts ->> 'agent', transferred_from, firm_name), coalesce(facts ->> 'reason', ''),
    facts #>> '{document_ids,0}'
FROM (
    SELECT c.id, c.owner, c.firm_id, c.firm_name, c.client_text, c.property_text, c.form, h.at,
        h.facts, substr(h.action, 7) AS kind,
        row_number() OVER (PARTITION BY c.id ORDER BY h.sequence) AS position,
        h.sequence = max(h.sequence) OVER (PARTITION BY c.id)
            AND h.action = 'owner_' || (c.owner ->> 'state')
            AND (h.action = 'owner_signed' OR h.facts ->> 'via' = CASE
                WHEN strpos(contact, '@') > 0 THEN left(split_part(contact, '@', 1), 2) || '•••@'
                    || split_part(contact, '@', 2)
                ELSE '•••• ' || left(right(contact, 4), 2) || ' ' || right(contact, 2) END
            ) AS is_present,
        (SELECT facts ->> 'from' FROM case_history
            WHERE case_id = c.id AND action = 'transfer' AND sequence > h.sequence
            ORDER BY sequence LIMIT 1) AS transferred_from
    FROM "case" c JOIN case_history h ON h.case_id = c.id,
        LATERAL (SELECT c.owner ->> 'contact' AS contact) AS recipient
    WHERE c.owner IS NOT NULL AND h.action IN ('owner_confirmed', 'owner_signed', 'owner_objected')
) AS answers
"""
OWNERS = """
UPDATE "case" c SET plugin_data = jsonb_build_object('owner', jsonb_build_object(
    'must_confirm', repair IS NULL,
    'contact', coalesce(
        nullif(owner ->> 'contact', ''), form ->> 'owner_email', form ->> 'owner_mobile', ''),
    'generation', owner -> 'generation',
    'asked_about', jsonb_build_object('firm_id', firm_id, 'owner', client_text,
        'property', property_text, 'work', coalesce(form ->> 'description', '')),
    'sent_at', (SELECT max(at) FROM case_history
        WHERE case_id = c.id AND action = 'send_owner_link' AND owner ->> 'contact' <> '')))
WHERE owner IS NOT NULL
"""
TASKS = """
UPDATE "case" c SET plugin_task = CASE
    WHEN (SELECT kind FROM owner_answer WHERE case_id = c.id ORDER BY position DESC LIMIT 1)
        = 'objected' THEN 'owner_objected'
    WHEN NOT EXISTS (SELECT FROM owner_answer a LEFT JOIN case_document d USING (document_id)
        WHERE a.case_id = c.id AND a.subject IS NOT NULL
            AND (a.kind = 'confirmed' OR (d.kind = 'FULLMAKT' AND d.state = 'accepted')))
        THEN 'owner_waiting' END
WHERE owner IS NOT NULL AND repair IS NULL AND status IN (
    'received', 'in_progress', 'information_requested', 'supplemented', 'awaiting_approval')
"""
ORDERS = """
UPDATE "case" c SET type = 'UTBEDRING', type_version = 1,
    plugin_data = coalesce(plugin_data, '{}') || jsonb_build_object('repair', jsonb_build_object(
        'incident', repair -> 'incident', 'respond_by', repair -> 'respond_by',
        'repair_by', repair -> 'repair_by',
        'notices', coalesce((SELECT jsonb_build_object(id, number) FROM "case"
            WHERE id = c.repair ->> 'closed_by' AND c.status = 'closed'), '{}'))),
    stage = CASE WHEN status = 'closed' AND repair ->> 'closed_by' <> '' THEN 'fulfilled'
        WHEN status = 'closed' THEN 'revoked'
        WHEN repair ->> 'repair_by' IS NULL THEN 'advance_notice'
        WHEN ball = 'utility' THEN 'overdue' ELSE 'ordered' END,
    decision = (SELECT jsonb_build_object('outcome', 'order', 'text', repair -> 'text',
            'legal_basis', repair -> 'legal_basis', 'decided_at', repair -> 'ordered_at',
            'appeal_until', repair -> 'appeal_until',
            'decided_by', jsonb_build_object('person_id', by_id, 'name', by_name))
        FROM case_history WHERE case_id = c.id AND action = 'issue_repair_order'
            AND repair ->> 'ordered_at' IS NOT NULL
        ORDER BY sequence DESC LIMIT 1)
WHERE repair IS NOT NULL
"""
NOTICES = """
UPDATE "case" c SET plugin_data = coalesce(c.plugin_data, '{}')
    || jsonb_build_object('fulfils', jsonb_build_object('order_id', o.id))
FROM "case" o WHERE o.stage = 'fulfilled' AND o.repair ->> 'closed_by' = c.id
"""


def upgrade() -> None:
    """The columns `owner` and `repair` remain, because replicas of 0.4 select them."""
    op.execute("""
        ALTER TABLE "case" ADD COLUMN plugin_data jsonb, ADD COLUMN plugin_task text,
            ADD COLUMN stage text
    """)
    op.execute("ALTER TABLE owner_link ADD COLUMN firm_id text")
    op.execute("""
        CREATE TABLE owner_answer (
            case_id text NOT NULL, position integer NOT NULL, at timestamptz NOT NULL,
            kind text NOT NULL, recipient text NOT NULL, subject jsonb, firm_name text NOT NULL,
            reason text NOT NULL, document_id text,
            CONSTRAINT pk_owner_answer PRIMARY KEY (case_id, position))
    """)
    for statement in (ANSWERS, OWNERS, TASKS, ORDERS, NOTICES):
        op.execute(statement)
