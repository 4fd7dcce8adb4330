"""Unit tests of the notify service and the lifeline (its fallback for emergency calls)."""
