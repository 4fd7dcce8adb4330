"""Operations on access requests."""
