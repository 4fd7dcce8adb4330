"""`entreprenorportalen site`: create and run a production site on one host."""
