style:
  title: Sidemønster
  back: For utviklarar
  lead: Sidene blir bygde av fem mønster. Ei side har éi hovudhandling.
  list: Liste
  list_use: Heile rada er lenkja. Ei rad har høgst tre linjer.
  detail: Detaljar
  detail_use: Fakta om éin ting. Sjeldne handlingar ligg i ein meny.
  settings: Innstillingar
  settings_use: Éi rad for kvar verdi. Skjemaet for ein ny står ved sida av eller under.
  form: Skjema
  form_use: Éin kolonne. Hjelp og feil står over feltet.
  empty: Tom side
  empty_use: Éi setning som seier kva som manglar.
