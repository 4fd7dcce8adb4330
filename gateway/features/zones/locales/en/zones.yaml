zones:
  title: Zones
  lead: Which zone a case goes to, and whom firms can contact. If a property lies in several areas, the smallest one applies. Cases without a zone are distributed by hand.
  name: Name
  email: E-mail
  phone: Telephone
  default: Caseworker named on new cases
  nobody: Nobody
  ranges: Properties
  ranges_help: 'One line per area: municipality and gnr, for example 4601 1-149. Part of a gnr: 4601 12/3-40.'
  polygons: Areas on the map
  polygons_help: 'Corners in EUREF89 UTM 32 (EPSG:25832), east and north, one line per corner. An empty line between areas.'
  outlines:
    one: '{count} area on the map'
    other: '{count} areas on the map'
  save: Save the zone
  change: Change
  new: New zone
  code: Code
  code_help: Small letters, digits and hyphens. Cannot be changed later.
  route: Distribute the case
  give: Give the case
  zone: Zone
  reason: Reason
  send: Move to the zone
  by_hand: By hand (no zone)
queue:
  view:
    fordeling: By hand
timeline:
  route: Moved to another zone
field:
  line_unreadable: One of the lines cannot be read.
  range_backwards: The area ends before it begins.
field_detail:
  line_unreadable: Line {line} cannot be read.
refusal:
  NoSuchZone: We cannot find the zone.
  ZoneRangeTaken: One of the areas already belongs to another zone.
refusal_detail:
  ZoneRangeTaken: Municipality {kommunenr}, gnr. {gnr_from}–{gnr_to} belongs to the zone {zone}.
