"""The public journal (offentlig journal), as a page and as Noark 5 XML."""
