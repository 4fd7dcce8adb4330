layers:
  title: Kartlag
  lead: Ledninger og områder med restriksjoner, fra en fil eller en WMS.
  who_sees: Ansatte ser lagene i alle kart. Et foretak ser bare ledninger innen {metres} meter fra sin egen godkjente sak, og hvert oppslag loggføres.
  none: Ingen kartlag er lagt inn.
  add_file: Legg til lag fra fil
  add_wms: Legg til lag fra WMS
  replace: Erstatt {name}
  replace_file: Erstatt med fil
  replace_wms: Erstatt med WMS
  pipes: Ledninger
  areas: Områder med restriksjoner
  imported: 'Objekter fra {file}: {objects}.'
  skipped: 'Utelatt fordi de har en annen form: {objects}.'
  only_uploaded: En WMS gir bare bilder. Bare områder fra en opplastet fil kan utløse spørsmål i et skjema.
  far_away: Laget har objekter {km} km fra vannverket. Sjekk at hver tabell er merket med riktig koordinatsystem og UTM-sone.
  in_forms: 'Et ja/nei-spørsmål i et skjema kan besvares fra dette laget. Kode i YAML: {code}'
  remove: Fjern
  do_remove: Fjern laget
  remove_pipes: Ledningene forsvinner fra alle kart.
  remove_areas: Områdene forsvinner fra alle kart, og skjemaer slutter å stille spørsmålene som avhenger av dem. Innsendte saker endres ikke.
  file_lead: En stor fil kan ta et par minutter. Kartene endres ikke før hele filen er lest inn.
  wms_lead: Portalen henter bildene selv. Adressen og passordet lagres kryptert og vises ikke igjen.
  name: Navn
  name_help: Vises i tegnforklaringen.
  kind: Hva viser laget?
  file: Fil
  file_help: GeoJSON, SOSI, GeoPackage eller Shapefile i ZIP, høyst 100 MB. Ledninger er linjer, og områder er flater.
  import: Les inn filen
  url: Adresse til tjenesten
  url_help: WMS 1.3.0 eller 1.1.1, for eksempel https://kart.example/wms.
  wms_layers: Lag i tjenesten
  wms_layers_help: Tekniske navn, skilt med komma.
  username: Brukernavn
  password: Passord
  save_wms: Prøv og lagre
type_editor:
  from_map: Svar fra kartet
  touches: Kartlag som gir svaret
  touches_help: Svaret er ja når en eiendom eller tegning berører et område i laget. Senere spørsmål kan avhenge av svaret. Er spørsmålet påkrevd, må eiendommene markeres i kartet.
  firm_answers: Ingen, foretaket svarer selv
  no_areas: Last opp et lag med områder, så kan portalen svare på om saken berører dem.
refusal:
  MapLayerNotFound: Vi finner ikke kartlaget.
  PipesNotAvailable: Ledninger vises bare for godkjente foretak, fra saken er godkjent til den er avsluttet.
  MapServiceFailed: Karttjenesten svarer ikke som den skal. Prøv igjen senere.
field:
  place_on_map: Marker hver eiendom i kartet, eller oppgi koordinater. Noen spørsmål avhenger av hvor den ligger.
  fault_touches_misplaced: Bare ja/nei-spørsmål utenfor tabeller kan besvares fra kartet.
  fault_unknown_layer: Ingen opplastede lag med områder har koden {name}.
  layer_name_taken: Et annet lag har dette navnet. Velg et nytt navn, eller erstatt det laget.
  layer_limit: Dere kan ha høyst {most} lag. Fjern ett først.
  layer_kind_changed: Ledninger kan ikke erstatte områder, eller omvendt. Legg til et nytt lag.
  layer_bbox: Oppgi vest, sør, øst og nord i grader, skilt med komma.
  layer_no_file: Velg en fil som ikke er tom.
  layer_format: Vi kjenner ikke igjen filformatet. Eksporter laget som GeoJSON, SOSI, GeoPackage eller Shapefile i ZIP.
  layer_damaged: "Filen kan ikke leses ved linje {line} (objekter lest: {objects}). Eksporter den på nytt."
  layer_cut_off: Filen slutter for tidlig, ved linje {line}. Eksporter den på nytt.
  layer_no_system: "Filen, eller en av tabellene i den, oppgir ikke koordinatsystem. Eksporter den med koordinatsystem: KOORDSYS i SOSI, crs i GeoJSON eller .prj i Shapefile."
  layer_unknown_system: Koordinatsystemet {name} støttes ikke. Bruk EUREF89 UTM, NTM eller WGS 84.
  layer_systems_mixed: Filen har flere koordinatsystemer. Eksporter alt i det samme.
  layer_no_unit: SOSI-hodet mangler ENHET.
  layer_outside_norway: Punktet {position} ligger utenfor Norge i {name}. Sjekk koordinatsystemet, og at nord og øst ikke er byttet om.
  layer_bad_number: "En koordinat ved linje {line} er ikke et tall (objekter lest: {objects})."
  layer_open_area: Flaten ved linje {line} er ikke lukket.
  layer_no_pipes: Filen har ingen linjer. Er den et lag med områder?
  layer_no_areas: Filen har ingen flater. Er den et lag med ledninger?
  layer_too_large: Filen har for mange objekter eller punkter. Del den i flere lag, eller forenkle geometrien.
  wms_url: Oppgi en hel adresse som begynner med https://, uten brukernavn og passord.
  wms_not_public: Adressen må være en offentlig https-adresse på port 443. Den som drifter portalen, kan tillate en intern adresse.
  wms_unreachable: Portalen får ikke kontakt med adressen.
  wms_timeout: Tjenesten svarte ikke innen ti sekunder.
  wms_tls: Sertifikatet til tjenesten kan ikke bekreftes.
  wms_credentials: Tjenesten avviste innloggingen. Kontroller brukernavn og passord.
  wms_status: Tjenesten svarte med HTTP-status {status}. Portalen følger ikke omdirigeringer.
  wms_too_large: Svaret fra tjenesten er større enn 8 MB.
  wms_not_wms: Adressen svarer ikke som en WMS 1.3.0 eller 1.1.1 med PNG-bilder.
  wms_exception: 'Tjenesten meldte en feil: {text}'
  wms_unknown_layer: 'Tjenesten har ikke laget {name}. Den har blant annet: {names}'
  wms_system: 'Tjenesten må tilby lagene i ett av disse koordinatsystemene: {names}'
  layer_other_format: Filen er i formatet {name}. Bruk GeoJSON, SOSI, GeoPackage eller Shapefile i ZIP.
  layer_incomplete: "Eksporten er ufullstendig: kartserveren stoppet etter objekt nummer {objects}. Eksporter hele laget, for eksempel som GeoPackage."
  layer_unreadable: Filen er skadet, ufullstendig eller låst med passord. Eksporter den på nytt.
  layer_zip_content: ZIP-filen må inneholde enten Shapefile eller én GeoPackage-, GeoJSON- eller SOSI-fil. En filgeodatabase må eksporteres først.
  layer_part_missing: ZIP-filen mangler {name}. Ta med .shp, .shx, .dbf og .prj.
  layer_part_damaged: "{name} er skadet, eller har ikke alle objektene som filen oppgir. Ingenting er importert. Eksporter laget på nytt."
  layer_still_open: GeoPackage-filen har endringer som ikke er lagret i den. Lukk den i kartprogrammet, og pakk den på nytt.
  layer_zip_other: ZIP-filen har også {name}, som kan ha kartdata vi ikke leser. Pakk den ut, gjør den om, eller ta den ut.
  layer_zip_too_large: Kartdataene i ZIP-filen er over {most} MB utpakket. Del dem i flere lag.
trail:
  did:
    map_layer_saved: Kartlag lagret
    map_layer_removed: Kartlag fjernet
    pipes_viewed: Ledninger rundt saken vist
audit:
  fact:
    map_layer: Kartlag
    map_source: Kilde
    map_objects: Antall objekter
    map_picture: Kartbilde nummer
