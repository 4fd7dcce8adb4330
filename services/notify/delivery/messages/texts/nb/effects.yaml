effect:
  title:
    held: arbeidet må vente
    released: stansen er opphevet
    drawings: andre tegninger gjelder
    conditions: vilkårene er endret
    replaced: tillatelsen er erstattet
    ended: tillatelsen er avsluttet
    restored: tillatelsen gjelder igjen
  details:
    held: Arbeidet må vente til dere får beskjed fra oss. Dere kan ikke melde oppstart eller bestille arbeid, men stengt vann settes på som vanlig.
    released: Arbeidet trenger ikke vente lenger. Det skal følge vedtaket og tegningene som står øverst på saken.
    drawings: Det er endret hvilke planer som er godkjent. Bruk bare tegningene som står øverst på saken.
    conditions: Vilkårene for en dispensasjon eller reviderte planer er nye eller endret. De står øverst på saken.
    replaced: Tillatelsen er erstattet av en ny. Dere skal ikke lenger rapportere i denne saken.
    ended: Tillatelsen er avsluttet, og gir ikke lenger rett til bruk eller arbeid. Oppgaver som fortsatt gjelder, står i saken.
    restored: Tillatelsen gjelder igjen, med de samme oppgavene og fristene som før.
  waiting: "{kind}, {number}, er ikke avgjort."
  refused: "{kind}, {number}, er ikke innvilget."
  zone:
    held: Sonen har bestillinger i saken. Ikke utfør dem før stansen er opphevet. Stengt vann settes på som vanlig.
    other: Sonen har bestillinger i saken. Se hva som gjelder før dere rykker ut.
reversal:
  title:
    announced: varsel om omgjøring
    dropped: vedtaket står ved lag
    reversed: vedtaket gjelder ikke lenger
  details:
    announced: Vi vurderer å omgjøre vedtaket. Det gjelder inntil videre. Søkeren kan uttale seg i saken til og med {day}.
    dropped: Vi har trukket varselet om omgjøring.
    reversed: Vedtaket er opphevet, og saken behandles på nytt. Var arbeid godkjent, må det vente på et nytt vedtak. Brevet ligger blant dokumentene i saken.
