address:
  label: Address or cadastral number
  help: For example Storgata 7 A or 164/123.
  look_up: Find address
  manual: Enter the numbers manually
  change: Change
  suggestions: Suggestions
  suggested: "Suggestions: {number}."
  asking: Searching Kartverket …
  away: The address search is unavailable. Enter the numbers manually, or try again.
  none: No matching address. Check the spelling, or enter the numbers manually.
  none_near: We found no address nearby. Enter the address or the numbers.
  nothing_asked: Enter an address or a cadastral number, and search again.
  found: "Select the correct address:"
  more: There are more results. Enter more of the address.
  choose: Select one of the suggested addresses, or enter the numbers manually.
  chosen: "Selected:"
  nearest: Nearest address, {metres} m away. Check that it is correct.
  no_address: No address found
  unserved: Outside our area
  outside: "{place} is in {municipality} municipality, which {utility} does not serve. Check the address, or contact the utility there."
field:
  address_query_incomplete: Enter search words, a full cadastral unit and title number, or a point.
  outside_area: The property is in a municipality that we do not serve (number {kommunenr}). Check the address, or contact the utility there.
