"""Operations that maintain and read map layers."""
