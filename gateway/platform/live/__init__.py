"""Live updates: service events, reduced to identifiers and pushed to the browsers they concern."""
