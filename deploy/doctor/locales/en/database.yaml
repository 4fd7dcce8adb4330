database:
  title: Databases
  invalid_url: DATABASE_URL of {service} is not a PostgreSQL URL. Correct it.
  unreachable: PostgreSQL does not answer at {server}. Start it, or correct DATABASE_URL.
  rejected: "PostgreSQL refused {service}: {reason}. Correct DATABASE_URL or the role's password."
  not_durable: PostgreSQL runs with {parameter} off, so a power cut can lose data. Turn it on.
  read_only: The database of {service} is read-only. Point DATABASE_URL at the primary server.
  too_privileged: The role of {service} can alter the schema. Use the runtime role in DATABASE_URL, not the owner.
  no_privilege: The role of {service} cannot read or write {tables}. Grant it SELECT, INSERT, UPDATE and DELETE.
  not_migrated: The schema of {service} does not match this release. Run migrate-{service}.
