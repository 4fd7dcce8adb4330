"""RPC operations for letter previews and the printed manual."""
