as_built:
  title: The survey compared with the permit
  unavailable: The comparison is not available now. We will try again shortly.
  download: Download the approved survey with photos (ZIP)
  differs: 'The survey differs from the permit:'
  differs_then: Take back the file and deliver a corrected one, or explain the difference in a note. You can still send the documentation.
  see: See the differences
  source: ({file}, line {line})
  permitted: Permitted {values}.
  surveyed: Surveyed {values}.
  revised_by: Compare with the drawings in case {number}.
  route_distance: The largest distance is {metres} m. The tolerance is {tolerance} m.
  connection_distance: The connection is {metres} m from the nearest end of the drawn route. The tolerance is {tolerance} m.
  aspect:
    dimension: Dimension
    material: Material
    route: Route
    connection: Connection point
  outcome:
    match: Matches
    difference: Differs
    not_comparable: Cannot be compared
  reason:
    no_survey: No readable survey has been delivered.
    not_in_permit: The application gives nothing to compare with.
    not_surveyed: This is not in the survey.
    not_stated: The survey does not state this for every pipe.
    not_recognised: We do not recognise the value.
    inner_diameter: The survey gives the inner diameter, and the application the outer.
    service_unknown: The survey does not say what the pipe carries.
    revised: This was changed in revised plans.
    not_permitted: The application has no such pipe.
    off_route: A pipe is off the drawn route.
    route_not_covered: Part of the drawn route has no surveyed pipe.
  file:
    unavailable: A file is not available, and has not been compared.
    pending: The file will be compared when it has been checked.
    format: Only SOSI, KOF, GMI and GeoJSON can be compared.
    unreadable: The file could not be read or located, and has not been compared.
    partly_read: Parts of the file have errors, and have not been compared.
  service:
    water: Water
    foul: Foul water
    storm: Stormwater
    combined: Combined sewer
  material:
    pe: PE
    pvc: PVC
    pp: PP
    copper: copper
    ductile_iron: ductile iron
    concrete: concrete
    other: another material
    grey_iron: grey cast iron
    steel: steel
    grp: GRP
    pex: PEX
