"""A mixed HTTP attack, and legitimate users who work during it."""
