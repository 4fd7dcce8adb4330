"""Login: passwords, second factors, SSO, sessions and step-up authentication.

May import `people` and the shared packages.
"""
