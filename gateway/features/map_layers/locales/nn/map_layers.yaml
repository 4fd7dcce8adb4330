layers:
  title: Kartlag
  lead: Leidningar og område med restriksjonar, frå ei fil eller ein WMS.
  who_sees: Tilsette ser laga i alle kart. Eit føretak ser berre leidningar innan {metres} meter frå si eiga godkjende sak, og kvart oppslag blir loggført.
  none: Ingen kartlag er lagde inn.
  add_file: Legg til lag frå fil
  add_wms: Legg til lag frå WMS
  replace: Erstatt {name}
  replace_file: Erstatt med fil
  replace_wms: Erstatt med WMS
  pipes: Leidningar
  areas: Område med restriksjonar
  imported: 'Objekt frå {file}: {objects}.'
  skipped: 'Utelatne fordi dei har ei anna form: {objects}.'
  only_uploaded: Ein WMS gir berre bilete. Berre område frå ei opplasta fil kan utløyse spørsmål i eit skjema.
  far_away: Laget har objekt {km} km frå vassverket. Sjekk at kvar tabell er merkt med rett koordinatsystem og UTM-sone.
  in_forms: 'Eit ja/nei-spørsmål i eit skjema kan få svar frå dette laget. Kode i YAML: {code}'
  remove: Fjern
  do_remove: Fjern laget
  remove_pipes: Leidningane forsvinn frå alle kart.
  remove_areas: Områda forsvinn frå alle kart, og skjema sluttar å stille spørsmåla som avheng av dei. Innsende saker blir ikkje endra.
  file_lead: Ei stor fil kan ta eit par minutt. Karta blir ikkje endra før heile fila er lesen inn.
  wms_lead: Portalen hentar bileta sjølv. Adressa og passordet blir lagra kryptert og blir ikkje viste igjen.
  name: Namn
  name_help: Blir vist i teiknforklaringa.
  kind: Kva viser laget?
  file: Fil
  file_help: GeoJSON, SOSI, GeoPackage eller Shapefile i ZIP, høgst 100 MB. Leidningar er linjer, og område er flater.
  import: Les inn fila
  url: Adresse til tenesta
  url_help: WMS 1.3.0 eller 1.1.1, til dømes https://kart.example/wms.
  wms_layers: Lag i tenesta
  wms_layers_help: Tekniske namn, skilde med komma.
  username: Brukarnamn
  password: Passord
  save_wms: Prøv og lagre
type_editor:
  from_map: Svar frå kartet
  touches: Kartlag som gir svaret
  touches_help: Svaret er ja når ein eigedom eller ei teikning rører ved eit område i laget. Seinare spørsmål kan avhenge av svaret. Er spørsmålet påkravd, må eigedomane markerast i kartet.
  firm_answers: Ingen, føretaket svarar sjølv
  no_areas: Last opp eit lag med område, så kan portalen svare på om saka rører ved dei.
refusal:
  MapLayerNotFound: Vi finn ikkje kartlaget.
  PipesNotAvailable: Leidningar blir berre viste for godkjende føretak, frå saka er godkjend til ho er avslutta.
  MapServiceFailed: Karttenesta svarar ikkje som ho skal. Prøv igjen seinare.
field:
  place_on_map: Marker kvar eigedom i kartet, eller oppgi koordinatar. Nokre spørsmål avheng av kvar han ligg.
  fault_touches_misplaced: Berre ja/nei-spørsmål utanfor tabellar kan få svar frå kartet.
  fault_unknown_layer: Ingen opplasta lag med område har koden {name}.
  layer_name_taken: Eit anna lag har dette namnet. Vel eit nytt namn, eller erstatt det laget.
  layer_limit: De kan ha høgst {most} lag. Fjern eitt først.
  layer_kind_changed: Leidningar kan ikkje erstatte område, eller omvendt. Legg til eit nytt lag.
  layer_bbox: Oppgi vest, sør, aust og nord i grader, skilde med komma.
  layer_no_file: Vel ei fil som ikkje er tom.
  layer_format: Vi kjenner ikkje att filformatet. Eksporter laget som GeoJSON, SOSI, GeoPackage eller Shapefile i ZIP.
  layer_damaged: "Fila kan ikkje lesast ved linje {line} (objekt lesne: {objects}). Eksporter henne på nytt."
  layer_cut_off: Fila sluttar for tidleg, ved linje {line}. Eksporter henne på nytt.
  layer_no_system: "Fila, eller ein av tabellane i henne, oppgir ikkje koordinatsystem. Eksporter henne med koordinatsystem: KOORDSYS i SOSI, crs i GeoJSON eller .prj i Shapefile."
  layer_unknown_system: Koordinatsystemet {name} er ikkje støtta. Bruk EUREF89 UTM, NTM eller WGS 84.
  layer_systems_mixed: Fila har fleire koordinatsystem. Eksporter alt i det same.
  layer_no_unit: SOSI-hovudet manglar ENHET.
  layer_outside_norway: Punktet {position} ligg utanfor Noreg i {name}. Sjekk koordinatsystemet, og at nord og aust ikkje er bytte om.
  layer_bad_number: "Ein koordinat ved linje {line} er ikkje eit tal (objekt lesne: {objects})."
  layer_open_area: Flata ved linje {line} er ikkje lukka.
  layer_no_pipes: Fila har ingen linjer. Er ho eit lag med område?
  layer_no_areas: Fila har ingen flater. Er ho eit lag med leidningar?
  layer_too_large: Fila har for mange objekt eller punkt. Del henne i fleire lag, eller forenkle geometrien.
  wms_url: Oppgi ei heil adresse som byrjar med https://, utan brukarnamn og passord.
  wms_not_public: Adressa må vere ei offentleg https-adresse på port 443. Den som driftar portalen, kan tillate ei intern adresse.
  wms_unreachable: Portalen får ikkje kontakt med adressa.
  wms_timeout: Tenesta svarte ikkje innan ti sekund.
  wms_tls: Sertifikatet til tenesta kan ikkje stadfestast.
  wms_credentials: Tenesta avviste innlogginga. Kontroller brukarnamn og passord.
  wms_status: Tenesta svarte med HTTP-status {status}. Portalen følgjer ikkje omdirigeringar.
  wms_too_large: Svaret frå tenesta er større enn 8 MB.
  wms_not_wms: Adressa svarar ikkje som ein WMS 1.3.0 eller 1.1.1 med PNG-bilete.
  wms_exception: 'Tenesta melde ein feil: {text}'
  wms_unknown_layer: 'Tenesta har ikkje laget {name}. Ho har mellom anna: {names}'
  wms_system: 'Tenesta må tilby laga i eitt av desse koordinatsystema: {names}'
  layer_other_format: Fila er i formatet {name}. Bruk GeoJSON, SOSI, GeoPackage eller Shapefile i ZIP.
  layer_incomplete: "Eksporten er ufullstendig: kartserveren stoppa etter objekt nummer {objects}. Eksporter heile laget, til dømes som GeoPackage."
  layer_unreadable: Fila er skadd, ufullstendig eller låst med passord. Eksporter henne på nytt.
  layer_zip_content: ZIP-fila må innehalde anten Shapefile eller éi GeoPackage-, GeoJSON- eller SOSI-fil. Ein filgeodatabase må eksporterast først.
  layer_part_missing: ZIP-fila manglar {name}. Ta med .shp, .shx, .dbf og .prj.
  layer_part_damaged: "{name} er skadd, eller har ikkje alle objekta som fila oppgir. Ingenting er importert. Eksporter laget på nytt."
  layer_still_open: GeoPackage-fila har endringar som ikkje er lagra i henne. Lukk henne i kartprogrammet, og pakk henne på nytt.
  layer_zip_other: ZIP-fila har også {name}, som kan ha kartdata vi ikkje les. Pakk henne ut, gjer henne om, eller ta henne ut.
  layer_zip_too_large: Kartdataa i ZIP-fila er over {most} MB utpakka. Del dei i fleire lag.
trail:
  did:
    map_layer_saved: Kartlag lagra
    map_layer_removed: Kartlag fjerna
    pipes_viewed: Leidningar rundt saka viste
audit:
  fact:
    map_layer: Kartlag
    map_source: Kjelde
    map_objects: Tal på objekt
    map_picture: Kartbilete nummer
