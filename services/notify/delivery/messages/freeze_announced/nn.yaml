email:
  subject: Nedetid i Entreprenørportalen frå {starts}
  body: |
    Hei!

    Frå {starts} til {ends} tek Entreprenørportalen ikkje imot {blocks}.

    {reason}

    Hastar det, til dømes ved ein vasslekkasje, ring vakttelefonen. Nummeret står på alle sider i portalen.
  action: Sjå meldingar
