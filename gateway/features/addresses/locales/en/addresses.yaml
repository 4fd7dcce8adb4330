address:
  look_up: Look up the address
  help: Write the street address and search. We then fill in municipality, cadastral unit and title number. If you only have the numbers, the search finds the address.
  asking: Searching at Kartverket …
  away: Kartverket's address search does not answer now. Enter the property yourself.
  none: No address fits. Try fewer words, or enter the property yourself.
  nothing_asked: Write an address, or municipality, cadastral unit and title number, and search again.
  found: 'Choose the right one:'
  more: There are more. Write more of the address.
  filled: Filled in from Kartverket
  emptied: The address has changed, and the numbers belonged to the one before. Look up the address again, or write the numbers yourself.
field:
  address_query_incomplete: Give words to search for, a whole cadastral number, or a point.
