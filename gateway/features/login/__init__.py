"""Login, single sign-on, sessions, second factors, passwords and step-up authentication.

Imports the `accounts` feature.
"""
