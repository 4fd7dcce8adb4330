"""RPC operations for page previews, merged case PDFs and surveys."""
