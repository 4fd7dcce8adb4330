store:
  title: Fillager
  invalid_address: OBJECT_STORE er ugyldig. Skriv folder:/path eller s3://ACCESS:SECRET@host/bucket?region=NAME.
  no_folder: Mappa {store} kan ikkje opnast. Monter henne med skrivetilgang, eller rett OBJECT_STORE.
  denied: "{store} nekta tilgang ({code}). Rett nøkkelen i OBJECT_STORE, eller la han liste, lese, skrive og slette."
  full: "{store} er fullt ({code}). Auk kvoten eller frigjer plass for OBJECT_STORE."
  no_bucket: Bøtta {store} finst ikkje ({code}). Rett OBJECT_STORE, eller start portalen for å opprette henne; hos AWS krev det ein region.
  wrong_region: "{store} avviste regionen ({code}). Legg til ?region=NAME i OBJECT_STORE."
  other_region: Bøtta {store} ligg i {actual}, men OBJECT_STORE tyder {configured}. Legg til ?region={actual}, eller flytt filene til ei bøtte i {configured}.
  certificate: TLS-sambandet til {store} feila ({code}). Forny sertifikatet, eller rett verten i OBJECT_STORE.
  unavailable: "{store} gir ikkje noko brukande svar ({code}). Start serveren, eller rett vert og region i OBJECT_STORE."
  altered: "{store} gav ikkje tilbake fila som nett vart skriven. La OBJECT_STORE peike på eit anna lager."
  not_durable: Den medfølgjande S3-serveren kan miste dei nyaste filene ved straumbrot. Flytt dei med OBJECT_STORE=folder:/data/objects then own.
