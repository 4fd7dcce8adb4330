administration:
  title: Administrasjon
  lead: Det som settes opp én gang og endres sjelden.
  ready: Hva som mangler før foretakene kan begynne.
  types: Skjemaene foretakene fyller ut, med nye utgaver og gamle skjemanavn.
  zones: Hvilken sone en sak går til, og hvem som har den.
  freezes: Når foretakene ikke kan sende inn, og hvem som slipper til likevel.
  contacts: Hvem foretakene kan kontakte, og om hva.
  staff: Hvem som arbeider her, og hva de kan gjøre.
  setup: Valg som gjelder hele vannverket.
  trail: Hvem som har gjort hva, og hvem som har prøvd å logge inn.
  running: Utsendinger, og hendelser som venter på at noe rettes.
  group:
    casework: Saksbehandling
    content: Tekster og kontakt
    access: Tilgang
    fees: Gebyrer
    integrations: Andre systemer
    portal: Portalen
