email:
  subject: 'Nedetida i Entreprenørportalen er endra: {starts}'
  body: |
    Hei!

    Vi har skrive til dykk om nedetid før. Ho er endra. No gjeld dette:

    Frå {starts} til {ends} tek Entreprenørportalen ikkje imot {blocks}.

    {reason}

    Fristar som fell i nedetida, blir flytta med. Hastar det, til dømes ved ein vasslekkasje, ring vakttelefonen. Nummeret står på alle sider i portalen.
  action: Sjå meldingar
