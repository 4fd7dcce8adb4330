map:
  answered: Svaret er hentet fra kartet.
  unanswered: Svaret hentes fra kartet når stedet er markert og lagret.
  layers:
    legend: Kartlag
    in_view: Ledninger og områder i kartutsnittet
    zoom_in: Zoom inn for å se alt.
    failed: Kartlagene kan ikke hentes nå. Det kan ligge ledninger her som ikke vises.
    around: Du ser bare ledninger innen 50 meter fra saken, og oppslaget loggføres. Kartet erstatter ikke påvisning før graving.
    water: Vann
    sewage: Spillvann
    stormwater: Overvann
    combined: Avløp felles
    other: Annen ledning
    area: Område med restriksjoner
    confidential: Du har taushetsplikt om ledningskartet. Bruk det bare i arbeidet, og ikke del det med uvedkommende.
