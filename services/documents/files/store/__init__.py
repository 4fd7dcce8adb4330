"""Database queries for uploads, virus scan results and storage integrity."""
