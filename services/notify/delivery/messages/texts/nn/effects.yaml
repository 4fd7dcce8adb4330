effect:
  title:
    held: arbeidet må vente
    released: stansen er oppheva
    drawings: andre teikningar gjeld
    conditions: vilkåra er endra
    replaced: løyvet er erstatta
    ended: løyvet er avslutta
    restored: løyvet gjeld igjen
  details:
    held: Arbeidet må vente til de får beskjed frå oss. De kan ikkje melde oppstart eller bestille arbeid, men stengt vatn blir sett på som vanleg.
    released: Arbeidet treng ikkje vente lenger. Det skal følgje vedtaket og teikningane som står øvst på saka.
    drawings: Det er endra kva planar som er godkjende. Bruk berre teikningane som står øvst på saka.
    conditions: Vilkåra for ein dispensasjon eller reviderte planar er nye eller endra. Dei står øvst på saka.
    replaced: Løyvet er erstatta av eit nytt. De skal ikkje lenger rapportere i denne saka.
    ended: Løyvet er avslutta, og gir ikkje lenger rett til bruk eller arbeid. Oppgåver som framleis gjeld, står i saka.
    restored: Løyvet gjeld igjen, med dei same oppgåvene og fristane som før.
  waiting: "{kind}, {number}, er ikkje avgjord."
  refused: "{kind}, {number}, er ikkje innvilga."
  zone:
    held: Sona har bestillingar i saka. Ikkje utfør dei før stansen er oppheva. Stengt vatn blir sett på som vanleg.
    other: Sona har bestillingar i saka. Sjå kva som gjeld før de rykkjer ut.
reversal:
  title:
    announced: varsel om omgjering
    dropped: vedtaket står ved lag
    reversed: vedtaket gjeld ikkje lenger
  details:
    announced: Vi vurderer å gjere om vedtaket. Det gjeld inntil vidare. Søkjaren kan uttale seg i saka til og med {day}.
    dropped: Vi har trekt varselet om omgjering.
    reversed: Vedtaket er oppheva, og saka blir behandla på nytt. Var arbeid godkjent, må det vente på eit nytt vedtak. Brevet ligg blant dokumenta i saka.
