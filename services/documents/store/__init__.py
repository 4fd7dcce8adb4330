"""Database queries and object store access shared by the features, including SQL access rules."""
