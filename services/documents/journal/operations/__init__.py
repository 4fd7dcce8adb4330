"""RPC operations for reading the journal and shielding documents."""
