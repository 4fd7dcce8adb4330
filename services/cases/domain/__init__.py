"""Pure business rules: lifecycles, guards, deadlines and freezes. No I/O and no framework.

Shared by all features of the service. May import only `contract`.
"""
