map:
  answered: The answer comes from the map.
  unanswered: The answer comes from the map once the location is marked and saved.
  layers:
    legend: Map layers
    in_view: Pipes and areas in view
    zoom_in: Zoom in to see everything.
    failed: The map layers are not available right now. There may be pipes here that are not shown.
    around: You see only pipes within 50 metres of the case, and the access is logged. The map does not replace locating the pipes before you dig.
    water: Water
    sewage: Sewage
    stormwater: Stormwater
    combined: Combined sewer
    other: Other pipe
    area: Restricted area
    confidential: You have a duty of confidentiality about the pipe map. Use it only for your work, and do not share it with outsiders.
