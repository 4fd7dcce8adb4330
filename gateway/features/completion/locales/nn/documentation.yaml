documentation:
  title: Dokumentasjon
  views: Kva vil du sjå?
  view:
    levert: Til kontroll
    mangler: Manglar
  lead:
    levert: Det som er levert, og ingen har sett på. Nokre stader kan grøfta stå open.
    mangler: Arbeidet er meldt ferdig. Føretaka får ei påminning før fristen.
  none:
    levert: Alt som er levert, er kontrollert.
    mangler: Ingen føretak skuldar dokumentasjon.
  since: Levert {day}
