"""Completion of the journals of cases that earlier releases stored."""
