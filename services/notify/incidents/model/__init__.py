"""Database tables for incidents and shift handover notes."""
