"""The identity service: utilities, firms, user accounts, login factors and sessions."""
