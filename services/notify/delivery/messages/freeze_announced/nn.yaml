email:
  subject: Nedetid i Entreprenørportalen frå {starts}
  body: |
    Hei!

    Frå {starts} til {ends} tek Entreprenørportalen ikkje imot {blocks}.

    {reason}

    Hastar det, til dømes ved ein vasslekkasje, ring Vaktsentralen. Han er alltid open.
  action: Sjå meldingar
