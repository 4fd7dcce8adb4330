map:
  use_mine: Use my location
  asking: Finding your location …
  found: Location found, within @ metres.
  refused: Your browser did not share your location. Allow location access, or select a point on the map.
  show: Show map
  label: Map
  press: Click or tap the map to set or move the point. With a keyboard, use the arrow keys to move the map, + and − to zoom, and Enter to set the point at the centre.
  moved: The point is set.
  away: The map is not available right now. Describe the location instead.
  nearer: Zoom in
  farther: Zoom out
  credit: Map data
  coordinates: Enter coordinates instead
  position: Coordinates
  position_help: Latitude and longitude, for example 60.39130, 5.32210.
  position_wrong: "Enter the coordinates like this: 60.39130, 5.32210."
  choose: This case is red, and other open cases are blue. Select a point for details.
  not_fetched: The map is not available right now.
  of_site: Map of the site
  around: Larger map with nearby cases
  here: Case location
  nearby: Other open cases nearby
  nobody_near: No other open cases within 300 metres.
  not_placed: The property in this case has not been marked on the map.
  draw: Draw on the map
  tool:
    draw: Draw
    move: Move
    cut: Delete
  draw_help:
    area: "Draw: select each corner, then the first one again to finish. Move: drag a corner, or drag an edge to add one. Delete: select a corner or an area."
    line: "Draw: select each bend, and select the last point twice to finish. Move: drag a point, or drag the line to add one. Delete: select a point or a line."
  shape_help: Enter one point per line as latitude and longitude, for example 60.39130, 5.32210. Leave a blank line between drawings.
  drawn:
    one: Drawn on the map with {count} point
    other: Drawn on the map with {count} points
  shape_metres: You can also enter easting and northing in UTM zone {zone}.
  length: "Length: {metres} m"
