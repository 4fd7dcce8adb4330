email:
  subject: '{type} etter hastearbeid venter på dere'
  body: |
    Hei!

    Dere har gjort arbeid i en akutt hendelse: {place}.

    Vi har laget et utkast til dere. Fyll det ut og send det inn, med dokumentasjon av det som er bygget. Har dere gravd i vei eller park, må dere også søke kommunen om gravetillatelse i ettertid.
  action: Åpne utkastet
