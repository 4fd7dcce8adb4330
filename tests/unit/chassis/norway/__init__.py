"""Tests of Norwegian identifiers, properties and working days."""
