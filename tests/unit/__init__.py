"""Unit tests of single modules, without a broker or a database."""
