map:
  answered: Svaret er henta frå kartet.
  unanswered: Svaret blir henta frå kartet når staden er markert og lagra.
  layers:
    legend: Kartlag
    in_view: Leidningar og område i kartutsnittet
    zoom_in: Zoom inn for å sjå alt.
    failed: Kartlaga kan ikkje hentast no. Det kan liggje leidningar her som ikkje er viste.
    around: Du ser berre leidningar innan 50 meter frå saka, og oppslaget blir loggført. Kartet erstattar ikkje påvising før graving.
    water: Vatn
    sewage: Spillvatn
    stormwater: Overvatn
    combined: Avløp felles
    other: Annan leidning
    area: Område med restriksjonar
    confidential: Du har teieplikt om leidningskartet. Bruk det berre i arbeidet, og ikkje del det med uvedkomande.
