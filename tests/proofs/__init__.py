"""The system's reliability guarantees and the tests that check them."""
