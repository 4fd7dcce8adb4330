"""Database queries for journal listings and for letters that mention shielded files."""
