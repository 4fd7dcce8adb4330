"""Writers of export formats: RSS, iCalendar and CSV."""
