survey:
  title: Check the survey file
  lead: Choose the file from whoever did the survey. We say what is wrong, line by line, before you send it in. The file is not kept.
  lead_in_catalogue: Delivering a survey? Check the file before you send it in.
  heading: Survey
  to_case: To the case
  file: Survey file
  file_help: SOSI (.sos), KOF (.kof), GMI from Gemini (.gmi) or GeoJSON (.geojson), 8 MB at most. Files of up to 32 MB are checked when you attach them to the case.
  check: Check the file
  check_again: Check another file
  fine: We found nothing wrong with the survey
  wrong: Something is wrong with the survey
  then: Correct it in the program the file comes from, and check it again.
  lines:
    one: Line {lines}
    other: Lines {lines}
  and_more: and {count} more
  whole_file: The whole file
  more:
    one: The same goes for one more line.
    other: The same goes for {count} more lines.
  coordinate_system: Coordinate system
  no_system: Not stated
  points: Measured points
  assumed: The file names no coordinate system. We have assumed {wanted}.
  transformed: The file is in {found}. We have transformed it to {wanted} for the check and the map. The file itself is unchanged.
  map_is_partial: The map shows only the first 5,000 points.
  system:
    utm: EUREF89 UTM zone {zone}
    wgs84_utm: WGS 84 UTM zone {zone}
    ed50_utm: ED50 UTM zone {zone}
    ntm: EUREF89 NTM zone {zone}
    ngo: NGO 1948 axis {zone}
    degrees: degrees of latitude and longitude
  object:
    stoppekran: Stop valve
    hydrant: Hydrant
    sluk: Gully
    kum: Manhole
    utskiller: Separator
    pakobling: Connection
    gren: Branch
    bend: Bend
    ende: Pipe end
    utlop: Inlet or outlet
    overgang: Transition or joint
    stasjon: Station or treatment plant
    basseng: Basin, tank or well
    tappested: Tapping or emptying point
    konstruksjon: Structure
    foringsvei: Cable, casing or other conduit
    ledning: Pipe
    annet: Other
  fault:
    too_large: The file is too large for us to read. Split it into files of 32 MB at most.
    too_complex: The file takes too long to read. Split it into several files.
    not_read: We could not read the file. Export it again, or choose another format.
    wrong_format: The content is not of the type the name says. Export the file again.
    not_json: The file stops being valid GeoJSON here. Export it again.
    cut_off: The file ends too early, so something may be missing. Export it again.
    wrong_charset: The file is not written in the character set it states ({declared}), so Æ, Ø and Å go wrong. Export it again.
    long_line: The line is too long to be read.
    no_unit: The file header lacks ENHET. Without it nobody knows where the points are.
    bad_number: The coordinates cannot be read. North and east must be numbers, with a point before the decimals.
    no_coordinates: The object has no coordinates.
    empty: The file has no measured points.
    system_missing: The file does not say which coordinate system it is in. It should be {wanted}.
    system_unknown: 'We do not know the coordinate system the file states: {named}. It should be {wanted}.'
    system_wrong: The file is in {found}. It should be in {wanted}.
    systems_mixed: The file names several different coordinate systems. Export everything in one system.
    observations_only: The file has observations only, not computed coordinates. Export it with coordinates (block 05).
    no_heights: None of the points has a height. Export the file with heights.
    height_missing: The point has no height.
    height_absurd: The height cannot be right.
    swapped: North and east are swapped.
    outside: The point is not in Norway.
    far_away: The point is more than {metres} metres from the property of the case.
    object_missing: 'This has not been surveyed: {kind}.'
