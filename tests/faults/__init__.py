"""Does the suite guard the code? `make faults` puts faults in, one at a time, and counts."""
