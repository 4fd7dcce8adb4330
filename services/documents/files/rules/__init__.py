"""Rules for uploads, without I/O."""
