"""The status page and users' reports of problems with the portal itself.

Imports the `administration` and `incidents` features.
"""
