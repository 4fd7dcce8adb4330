"""Tests of the object store interface and its backends."""
