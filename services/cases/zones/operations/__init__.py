"""RPC operations for zones and case assignment."""
