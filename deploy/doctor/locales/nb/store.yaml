store:
  title: Fillager
  invalid_address: OBJECT_STORE er ugyldig. Skriv folder:/path eller s3://ACCESS:SECRET@host/bucket?region=NAME.
  no_folder: Mappen {store} kan ikke åpnes. Monter den med skrivetilgang, eller rett OBJECT_STORE.
  denied: "{store} nektet tilgang ({code}). Rett nøkkelen i OBJECT_STORE, eller la den liste, lese, skrive og slette."
  full: "{store} er fullt ({code}). Øk kvoten eller frigjør plass for OBJECT_STORE."
  no_bucket: Bøtten {store} finnes ikke ({code}). Rett OBJECT_STORE, eller start portalen for å opprette den; hos AWS krever det en region.
  wrong_region: "{store} avviste regionen ({code}). Legg til ?region=NAME i OBJECT_STORE."
  other_region: Bøtten {store} ligger i {actual}, men OBJECT_STORE betyr {configured}. Legg til ?region={actual}, eller flytt filene til en bøtte i {configured}.
  certificate: TLS-forbindelsen til {store} feilet ({code}). Forny sertifikatet, eller rett verten i OBJECT_STORE.
  unavailable: "{store} gir ikke noe brukbart svar ({code}). Start serveren, eller rett vert og region i OBJECT_STORE."
  altered: "{store} ga ikke tilbake filen som nettopp ble skrevet. La OBJECT_STORE peke på et annet lager."
  not_durable: Den medfølgende S3-serveren kan miste de nyeste filene ved strømbrudd. Flytt dem med OBJECT_STORE=folder:/data/objects then own.
