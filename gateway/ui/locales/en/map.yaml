map:
  use_mine: Use my location
  asking: Finding the location …
  found: Location found, within @ metres.
  refused: The browser gave no location. Allow it, or press on the map.
  show: Show map
  label: Map
  press: 'Press on the map to set or move the point. By keyboard: the arrow keys move the map, + and − zoom, and Enter sets the point in the middle of the map.'
  moved: The point is set.
  away: The map cannot be fetched now. Describe the place in words instead.
  nearer: Zoom in
  farther: Zoom out
  credit: Map data
  coordinates: Write coordinates instead
  position: Coordinates
  position_help: Latitude and longitude, for example 60.39130, 5.32210.
  position_wrong: 'Write the coordinates like this: 60.39130, 5.32210.'
  choose: The case is red, and other open cases are blue. Press a point to see what it is.
  not_fetched: The map cannot be fetched now.
  around: Larger map, and other cases nearby
  here: The case concerns
  nearby: Other open cases nearby
  nobody_near: No other open cases within 300 metres.
  not_placed: Nobody has set a point on the map for the property of this case.
  draw: Draw on the map
  tool:
    draw: Draw
    move: Move
    cut: Delete
  draw_help:
    area: 'Draw: press each corner, and the first one again at the end. Move: drag a corner, or an edge to make a new one. Delete: press a corner or an area. The corners also stand in the field, and are what is saved.'
    line: 'Draw: press each bend, and the last one twice. Move: drag a point, or the line to make a new one. Delete: press a point or a line. The points also stand in the field, and are what is saved.'
  shape_help: One point a line with latitude and longitude, for example 60.39130, 5.32210. An empty line between two drawings.
  drawn:
    one: Drawn on the map with {count} point
    other: Drawn on the map with {count} points
