firm_register:
  title: Enhetsregisteret
  no_answer: "{url} gir ikkje noko brukbart svar ({reason}). Rett REGISTRY_URL, eller kontroller brannmuren. Portalen følgjer ikkje vidaresendingar."
  look_up_failed: "{url} svarar, men oppslaget frå portalen feila eller tok for lang tid. Kontroller REGISTRY_URL og nettverket."
addresses:
  title: Adressesøk (Kartverket)
  no_answer: "{url} gir ikkje noko brukbart svar ({reason}). Rett ADDRESSES_URL, eller kontroller brannmuren. Portalen følgjer ikkje vidaresendingar."
  look_up_failed: "{url} svarar, men oppslaget frå portalen feila eller tok for lang tid. Kontroller ADDRESSES_URL og nettverket."
  old_host: ws.geonorge.no er den eldre adressa. Set ADDRESSES_URL til https://api.kartverket.no/adresser/v1.
