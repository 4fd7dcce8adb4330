"""Secret URLs that give read access without a login: calendar feeds and wall displays.

May import `login`, `people` and the shared packages.
"""
