email:
  subject: '{type} etter hastearbeid ventar på dykk'
  body: |
    Hei!

    De har gjort arbeid i ei akutt hending: {place}.

    Vi har laga eit utkast til dykk. Fyll det ut og send det inn, med dokumentasjon av det som er bygd. Har de grave i veg eller park, må de òg søkje kommunen om graveløyve i ettertid.
  action: Opne utkastet
