"""Backup and restore of the databases, stored files and emergency report spool."""
