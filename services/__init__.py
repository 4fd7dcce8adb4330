"""The four services and their shared library, the chassis."""
