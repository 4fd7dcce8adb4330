"""Tests of `entreprenorportalen doctor`."""
