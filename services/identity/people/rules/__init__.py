"""Rules about accounts and their sessions, without I/O."""
