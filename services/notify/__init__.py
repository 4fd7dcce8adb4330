"""The notify service: e-mail, SMS and calls, emergency paging, and published content."""
