email:
  subject: 'Nedetiden i Entreprenørportalen er endret: {starts}'
  body: |
    Hei!

    Vi har skrevet til dere om nedetid før. Den er endret. Nå gjelder dette:

    Fra {starts} til {ends} tar Entreprenørportalen ikke imot {blocks}.

    {reason}

    Frister som faller i nedetiden, flyttes med. Haster det, for eksempel ved en vannlekkasje, ring vakttelefonen. Nummeret står på alle sider i portalen.
  action: Se meldinger
