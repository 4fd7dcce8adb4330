"""Operations on cases that staff start."""
