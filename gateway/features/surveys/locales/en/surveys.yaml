survey:
  title: Check the survey file
  lead: Choose the file from your surveyor. We list any errors, line by line, before you submit it. The file is not stored.
  lead_in_catalogue: Submitting a survey? Check the file first.
  heading: Survey
  to_case: Go to the case
  file: Survey file
  file_help: SOSI (.sos), KOF (.kof), GMI from Gemini (.gmi) or GeoJSON (.geojson, .json), up to 8 MB. Files of up to 32 MB are checked when you attach them to the case.
  check: Check file
  check_again: Check another file
  fine: The file is readable and correctly formatted
  wrong: The survey has errors
  then: Fix the errors in the program that created the file, then check it again.
  lines:
    one: Line {lines}
    other: Lines {lines}
  and_more: and {count} more
  whole_file: The whole file
  more:
    one: This also applies to 1 more line.
    other: This also applies to {count} more lines.
  coordinate_system: Coordinate system
  no_system: Not stated
  points: Measured points
  assumed: The file does not specify a coordinate system. We have assumed {wanted}.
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
    too_large: The file is too large to read. Split it into files of up to 32 MB.
    too_complex: The file takes too long to read. Split it into several files.
    not_read: We could not read the file. Export it again, or choose another format.
    wrong_format: The content does not match the file extension. Export the file again.
    not_json: The file is not valid GeoJSON at this point. Export it again.
    cut_off: The file ends too early, so something may be missing. Export it again.
    incomplete: The file refers to objects that it does not contain. Export the whole survey again.
    wrong_charset: The file does not use the character set it declares ({declared}), so Æ, Ø and Å will be wrong. Export it again.
    long_line: The line is too long to be read.
    no_unit: ENHET is missing from the file header. Without it, the points cannot be located.
    bad_number: The coordinates cannot be read. Northing and easting must be numbers, with a full stop as the decimal separator.
    no_coordinates: The object has no coordinates.
    empty: The file has no measured points.
    system_missing: The file does not specify a coordinate system. It should be {wanted}.
    system_unknown: "We do not recognise the file's coordinate system: {named}. It should be {wanted}."
    system_wrong: The file is in {found}. It should be in {wanted}.
    systems_mixed: The file specifies more than one coordinate system. Export everything in one system.
    observations_only: The file has observations only, not computed coordinates. Export it with coordinates (block 05).
    no_heights: None of the points has a height. Export the file with heights.
    height_missing: The point has no height.
    height_absurd: The height is not plausible.
    swapped: Northing and easting are swapped.
    outside: The point is not in Norway.
    far_away: The point is more than {metres} metres from the property in the case.
    object_missing: 'This has not been surveyed: {kind}.'
