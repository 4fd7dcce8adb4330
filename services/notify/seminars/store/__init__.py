"""Database queries for seminars, invitations and remarks."""
