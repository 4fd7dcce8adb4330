"""News articles: reading, editing, publishing, the RSS feed and email subscriptions.

Imports no other feature.
"""
