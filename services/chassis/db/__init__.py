"""The database layer of the chassis: engine, unit of work, outbox, inbox and audit log."""
