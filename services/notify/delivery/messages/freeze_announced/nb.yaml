email:
  subject: Nedetid i Entreprenørportalen fra {starts}
  body: |
    Hei!

    Fra {starts} til {ends} tar Entreprenørportalen ikke imot {blocks}.

    {reason}

    Haster det, for eksempel ved en vannlekkasje, ring vakttelefonen. Nummeret står på alle sider i portalen.
  action: Se meldinger
