"""Business rules without I/O: file names, upload and shielding permissions, and letter content."""
