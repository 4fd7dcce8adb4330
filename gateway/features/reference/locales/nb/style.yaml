style:
  title: Sidemønstre
  back: For utviklere
  lead: Sidene bygges av fem mønstre. En side har én hovedhandling.
  list: Liste
  list_use: Hele raden er lenken. En rad har høyst tre linjer.
  detail: Detaljer
  detail_use: Fakta om én ting. Sjeldne handlinger ligger i en meny.
  settings: Innstillinger
  settings_use: Én rad for hver verdi. Skjemaet for en ny står ved siden av eller under.
  form: Skjema
  form_use: Én kolonne. Hjelp og feil står over feltet.
  empty: Tom side
  empty_use: Én setning som sier hva som mangler.
