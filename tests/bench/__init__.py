"""Benchmarks. Each reports a ratio within one run, with sample size, spread, load and raw data."""
