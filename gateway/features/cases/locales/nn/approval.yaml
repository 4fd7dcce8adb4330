approval:
  heading:
    statement: Vi har gitt fråsegn. Ho gir ikkje rett til å starte arbeid.
    permit_to_build: Saka er godkjend. Oppstart og ferdig arbeid blir ikkje melde i denne saka.
    permit_for_period: Saka er godkjend. Løyvet har ingen sluttdato.
    registration: Saka er godkjend. De skal ikkje melde oppstart eller ferdig arbeid.
    work_done: Vi har godkjent arbeidet som er gjort.
  until: Saka er godkjend. Løyvet gjeld til og med {day}.
  expired: Løyvet gjekk ut {day}.
  valid_until: Gjeld til og med
  work_to_document: Arbeidet er alt gjort. Lever dokumentasjonen, og meld arbeidet ferdig.
  under_way: Meldinga er teken til etterretning. Meld ferdig når arbeidet er gjort.
  delivered: Vi har svart på bestillinga. Sjå dokumenta i saka.
  must_wait: Arbeidet kan ikkje starte før de har fått svar.
  may_start: De kan starte arbeidet utan å vente på svar.
  for_staff:
    statement: Svaret er ei fråsegn, og gir ikkje rett til å starte arbeid.
    permit_for_period: Saka gjeld eit løyve utan oppstartsfrist.
    registration: Saka gjeld noko som alt finst. Det følgjer ikkje arbeid etter svaret.
    work_done: Saka gjeld arbeid som alt er gjort.
