administration:
  title: Administrasjon
  lead: Det som blir sett opp éin gong og sjeldan endra.
  ready: Kva som manglar før føretaka kan byrje.
  types: Skjemaa føretaka fyller ut, med nye utgåver og gamle skjemanamn.
  zones: Kva sone ei sak går til, og kven som har henne.
  freezes: Når føretaka ikkje kan sende inn, og kven som slepp til likevel.
  contacts: Kven føretaka kan kontakte, og om kva.
  staff: Kven som arbeider her, og kva dei kan gjere.
  setup: Val som gjeld heile vassverket.
  trail: Kven som har gjort kva, og kven som har prøvd å logge inn.
  running: Utsendingar, og hendingar som ventar på at noko blir retta.
  group:
    casework: Saksbehandling
    content: Tekstar og kontakt
    access: Tilgang
    fees: Gebyr
    integrations: Andre system
    portal: Portalen
