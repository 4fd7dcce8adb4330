"""The installable app: its manifest, and the page that it shows without a connection.

Imports no other feature.
"""
