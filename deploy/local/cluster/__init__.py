"""The failover rehearsal: every server and process as several nodes on one machine."""
