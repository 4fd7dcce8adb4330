"""Load and faults for the checks that run on the failover rehearsal."""
