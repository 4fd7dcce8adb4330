"""Request handlers for news articles and subscriptions."""
