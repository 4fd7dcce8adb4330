"""Model-based tests of whole case lives, across the gateway and all four services."""
