"""The property owner's confirmation, objection and view of a case."""
