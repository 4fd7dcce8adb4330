"""The utility's map layers: their administration, and the data that maps load."""
