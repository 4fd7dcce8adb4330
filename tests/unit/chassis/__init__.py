"""Unit tests of the chassis, without a broker or a database."""
