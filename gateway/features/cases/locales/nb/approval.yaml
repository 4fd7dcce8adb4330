approval:
  heading:
    statement: Vi har uttalt oss. Uttalelsen gir ikke rett til å starte arbeid.
    permit_to_build: Saken er godkjent. Oppstart og ferdig arbeid meldes ikke i denne saken.
    permit_for_period: Saken er godkjent. Tillatelsen har ingen sluttdato.
    registration: Saken er godkjent. Dere skal ikke melde oppstart eller ferdig arbeid.
    work_done: Vi har godkjent arbeidet som er gjort.
  until: Saken er godkjent. Tillatelsen gjelder til og med {day}.
  expired: Tillatelsen gikk ut {day}.
  valid_until: Gjelder til og med
  work_to_document: Arbeidet er alt gjort. Lever dokumentasjonen, og meld arbeidet ferdig.
  under_way: Meldingen er tatt til etterretning. Meld ferdig når arbeidet er gjort.
  delivered: Vi har svart på bestillingen. Se dokumentene i saken.
  must_wait: Arbeidet kan ikke starte før dere har fått svar.
  may_start: Dere kan starte arbeidet uten å vente på svar.
  for_staff:
    statement: Svaret er en uttalelse, og gir ikke rett til å starte arbeid.
    permit_for_period: Saken gjelder en tillatelse uten oppstartsfrist.
    registration: Saken gjelder noe som alt finnes. Det følger ikke arbeid etter svaret.
    work_done: Saken gjelder arbeid som alt er gjort.
