"""The public contract of notify: requests, events, types and errors."""
