"""Account logic shared by other features: account and membership changes, actors and step-up.

May import the shared packages. Since account changes revoke sessions and factors, it may also use
the tables, queries and rules of `login`, but not its operations.
"""
