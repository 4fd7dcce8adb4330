"""Request handlers for seminars."""
