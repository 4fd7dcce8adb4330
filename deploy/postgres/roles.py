"""The SQL that creates the databases, their roles and their privileges.

Each service has one database and two roles. `<service>_owner` creates tables and is used only by
migrations. `<service>` reads and writes rows and cannot change the schema. The migration that
creates the audit log restricts access to it further.
"""

DATABASES = ("identity", "cases", "documents", "notify")

# Created by the superuser, because neither role may create extensions.
EXTENSIONS = {"identity": ("pg_trgm", "unaccent"), "cases": ("pg_trgm", "unaccent")}

# Norwegian sort order (æ, ø, å), also on a server that was initialised with another locale.
LOCALE = "TEMPLATE template0 ENCODING UTF8 LOCALE 'C.UTF-8' LOCALE_PROVIDER icu ICU_LOCALE 'nb-NO'"

# Short timeouts, because a blocked worker also holds up the calls that it has prefetched.
RUNTIME_LIMITS = {
    "statement_timeout": "15s",
    "lock_timeout": "5s",
    "idle_in_transaction_session_timeout": "30s",
}


def owner_role(database: str) -> str:
    """Return the name of the role that owns a database and runs its migrations."""
    return f"{database}_owner"


def role_statements(database: str, passwords: dict[str, str]) -> list[str]:
    """Return idempotent superuser statements that create or update a database's two roles.

    `passwords` maps each role to its password, which is hexadecimal and needs no escaping.
    """
    statements: list[str] = []
    for role in (owner_role(database), database):
        statements.append(
            f"DO $$ BEGIN CREATE ROLE {role} LOGIN NOSUPERUSER NOCREATEDB NOCREATEROLE NOINHERIT;"
            " EXCEPTION WHEN duplicate_object THEN NULL; END $$"
        )
        statements.append(f"ALTER ROLE {role} PASSWORD '{passwords[role]}'")
    statements += [
        f"ALTER ROLE {database} SET {name} = '{value}'" for name, value in RUNTIME_LIMITS.items()
    ]
    statements.append(f"ALTER ROLE {owner_role(database)} SET lock_timeout = '15s'")
    return statements


def create_database_statement(database: str, called: str = "") -> str:
    """Return the CREATE DATABASE statement. `called` overrides the name during a restore."""
    return f"CREATE DATABASE {called or database} OWNER {owner_role(database)} {LOCALE}"


def grant_statements(database: str) -> list[str]:
    """Return idempotent statements that grant privileges; run them in that database as
    superuser.
    """
    owner = owner_role(database)
    defaults = f"ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA public"
    return [
        f"REVOKE ALL ON DATABASE {database} FROM PUBLIC",
        f"GRANT CONNECT ON DATABASE {database} TO {database}",
        f"ALTER SCHEMA public OWNER TO {owner}",
        "REVOKE ALL ON SCHEMA public FROM PUBLIC",
        f"GRANT USAGE ON SCHEMA public TO {database}",
        f"{defaults} GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO {database}",
        f"{defaults} GRANT USAGE ON SEQUENCES TO {database}",
        *(f"CREATE EXTENSION IF NOT EXISTS {name}" for name in EXTENSIONS.get(database, ())),
    ]
