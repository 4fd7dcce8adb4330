"""Shared HTML layer of both portals: rendering, forms, layout templates and static assets."""
