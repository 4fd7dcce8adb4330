"""The exception with which a command reports a fatal error to the user."""


class CannotStart(Exception):
    """A fatal error. The command prints the message and exits with status 1."""
