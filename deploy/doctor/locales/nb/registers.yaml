firm_register:
  title: Enhetsregisteret
  no_answer: "{url} gir ikke noe brukbart svar ({reason}). Rett REGISTRY_URL, eller kontroller brannmuren. Portalen følger ikke videresendinger."
  look_up_failed: "{url} svarer, men portalens oppslag feilet eller tok for lang tid. Kontroller REGISTRY_URL og nettverket."
addresses:
  title: Adressesøk (Kartverket)
  no_answer: "{url} gir ikke noe brukbart svar ({reason}). Rett ADDRESSES_URL, eller kontroller brannmuren. Portalen følger ikke videresendinger."
  look_up_failed: "{url} svarer, men portalens oppslag feilet eller tok for lang tid. Kontroller ADDRESSES_URL og nettverket."
  old_host: ws.geonorge.no er den eldre adressen. Sett ADDRESSES_URL til https://api.kartverket.no/adresser/v1.
