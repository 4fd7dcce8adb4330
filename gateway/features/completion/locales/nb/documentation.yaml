documentation:
  title: Dokumentasjon
  views: Hva vil du se?
  view:
    levert: Til kontroll
    mangler: Mangler
  lead:
    levert: Det som er levert, og ingen har sett på. Noen steder kan grøften stå åpen.
    mangler: Arbeidet er meldt ferdig. Foretakene får en påminning før fristen.
  none:
    levert: Alt som er levert, er kontrollert.
    mangler: Ingen foretak skylder dokumentasjon.
  since: Levert {day}
