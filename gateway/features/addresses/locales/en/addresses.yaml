address:
  look_up: Find address
  help: Enter the street address and search. We fill in the municipality, cadastral unit and title numbers. If you only have the numbers, the search finds the address.
  asking: Searching Kartverket …
  away: Kartverket's address search is unavailable. Enter the property details manually.
  none: No matching address. Try fewer words, or enter the property details manually.
  nothing_asked: Enter an address, or the municipality, cadastral unit and title numbers, and search again.
  found: "Select the correct address:"
  more: There are more results. Enter more of the address.
  filled: Filled in from Kartverket
  emptied: The address has changed, and the numbers were for the previous one. Search again, or enter the numbers manually.
field:
  address_query_incomplete: Enter search words, a full cadastral unit and title number, or a point.
