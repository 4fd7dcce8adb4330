"""Letters to persons, which staff print and post."""
