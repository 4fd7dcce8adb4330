"""The cases service: the catalogue of case types and the case lifecycle."""
