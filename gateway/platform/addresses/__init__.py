"""Address and cadastral number search at Kartverket (the mapping authority), used by forms."""
