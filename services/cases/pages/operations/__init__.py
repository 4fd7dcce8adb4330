"""Operations that return all that a page shows."""
