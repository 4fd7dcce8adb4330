layers:
  title: Map layers
  lead: Pipes and restricted areas, from a file or a WMS.
  who_sees: Staff see the layers on every map. A firm sees only pipes within {metres} metres of its own approved case, and each access is logged.
  none: No map layers have been added.
  add_file: Add a layer from a file
  add_wms: Add a layer from a WMS
  replace: Replace {name}
  replace_file: Replace with a file
  replace_wms: Replace with a WMS
  pipes: Pipes
  areas: Restricted areas
  imported: 'Objects from {file}: {objects}.'
  skipped: 'Left out because they have another shape: {objects}.'
  only_uploaded: A WMS yields only pictures. Only areas from an uploaded file can trigger questions in a form.
  far_away: The layer has objects {km} km from the utility. Check that each table names the right coordinate system and UTM zone.
  in_forms: 'A yes/no question in a form can be answered from this layer. Code in YAML: {code}'
  remove: Remove
  do_remove: Remove the layer
  remove_pipes: The pipes disappear from every map.
  remove_areas: The areas disappear from every map, and forms stop asking the questions that depend on them. Submitted cases do not change.
  file_lead: A large file can take a couple of minutes. The maps do not change until the whole file is imported.
  wms_lead: The portal fetches the pictures itself. The address and password are stored encrypted and are not shown again.
  name: Name
  name_help: Shown in the legend.
  kind: What does the layer show?
  file: File
  file_help: GeoJSON, SOSI, GeoPackage or zipped Shapefile, at most 100 MB. Pipes are lines, and areas are polygons.
  import: Import the file
  url: Address of the service
  url_help: WMS 1.3.0 or 1.1.1, for example https://kart.example/wms.
  wms_layers: Layers in the service
  wms_layers_help: Technical names, separated by commas.
  username: User name
  password: Password
  save_wms: Try and save
type_editor:
  from_map: Answer from the map
  touches: Map layer that gives the answer
  touches_help: The answer is yes when a property or drawing touches an area in the layer. Later questions can depend on it. If the question is required, the properties must be marked on the map.
  firm_answers: None, the firm answers
  no_areas: Upload a layer of areas, and the portal can answer whether a case touches them.
refusal:
  MapLayerNotFound: We cannot find the map layer.
  PipesNotAvailable: Pipes are shown only to approved firms, from when the case is approved until it ends.
  MapServiceFailed: The map service is not responding properly. Try again later.
field:
  place_on_map: Mark each property on the map, or enter its coordinates. Some questions depend on where it is.
  fault_touches_misplaced: Only yes/no questions outside tables can be answered from the map.
  fault_unknown_layer: No uploaded layer of areas has the code {name}.
  layer_name_taken: Another layer has this name. Choose a new name, or replace that layer.
  layer_limit: You can have at most {most} layers. Remove one first.
  layer_kind_changed: Pipes cannot replace areas, or the reverse. Add a new layer.
  layer_bbox: Enter west, south, east and north in degrees, separated by commas.
  layer_no_file: Choose a file that is not empty.
  layer_format: We do not recognise the file's format. Export the layer as GeoJSON, SOSI, GeoPackage or zipped Shapefile.
  layer_damaged: "The file cannot be read at line {line} (objects read: {objects}). Export it again."
  layer_cut_off: The file ends too early, at line {line}. Export it again.
  layer_no_system: "The file, or one of its tables, names no coordinate system. Export it with one: KOORDSYS in SOSI, crs in GeoJSON or .prj in a Shapefile."
  layer_unknown_system: The coordinate system {name} is not supported. Use EUREF89 UTM, NTM or WGS 84.
  layer_systems_mixed: The file has several coordinate systems. Export everything in one.
  layer_no_unit: The SOSI header lacks ENHET.
  layer_outside_norway: The point {position} is outside Norway in {name}. Check the coordinate system, and that north and east are not swapped.
  layer_bad_number: "A coordinate at line {line} is not a number (objects read: {objects})."
  layer_open_area: The polygon at line {line} is not closed.
  layer_no_pipes: The file has no lines. Is it a layer of areas?
  layer_no_areas: The file has no polygons. Is it a layer of pipes?
  layer_too_large: The file has too many objects or vertices. Split it into several layers, or simplify the geometry.
  wms_url: Enter a full address that starts with https://, without a user name or password.
  wms_not_public: The address must be a public https address on port 443. The portal's operator can allow an internal address.
  wms_unreachable: The portal cannot connect to the address.
  wms_timeout: The service did not respond within ten seconds.
  wms_tls: The service's certificate cannot be verified.
  wms_credentials: The service refused the login. Check the user name and password.
  wms_status: The service responded with HTTP status {status}. The portal does not follow redirects.
  wms_too_large: The service's response is larger than 8 MB.
  wms_not_wms: The address does not respond as a WMS 1.3.0 or 1.1.1 with PNG pictures.
  wms_exception: 'The service reported an error: {text}'
  wms_unknown_layer: 'The service has no layer {name}. Its layers include: {names}'
  wms_system: 'The service must offer the layers in one of these coordinate systems: {names}'
  layer_other_format: The file's format is {name}. Use GeoJSON, SOSI, GeoPackage or zipped Shapefile.
  layer_incomplete: "The export is incomplete: the map server stopped after object number {objects}. Export the whole layer, for example as GeoPackage."
  layer_unreadable: The file is damaged, incomplete or locked with a password. Export it again.
  layer_zip_content: The ZIP file must contain either Shapefiles or one GeoPackage, GeoJSON or SOSI file. Export a file geodatabase first.
  layer_part_missing: The ZIP file lacks {name}. Include .shp, .shx, .dbf and .prj.
  layer_part_damaged: "{name} is damaged, or does not have all the objects that the file declares. Nothing was imported. Export the layer again."
  layer_still_open: The GeoPackage has changes that are not saved in it. Close it in the map program, and zip it again.
  layer_zip_other: The ZIP file also has {name}, which may hold map data that we do not read. Unpack, convert or remove it.
  layer_zip_too_large: The map data in the ZIP file is over {most} MB unpacked. Split it into several layers.
trail:
  did:
    map_layer_saved: Map layer saved
    map_layer_removed: Map layer removed
    pipes_viewed: Pipes around the case viewed
audit:
  fact:
    map_layer: Map layer
    map_source: Source
    map_objects: Number of objects
    map_picture: Map picture number
