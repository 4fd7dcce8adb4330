"""Unit tests for the rules of notify and the lifeline."""
