email:
  subject: "{title} går ut {day}"
  body: |
    Hei!

    {title} ({certificate}) for {firm} går ut {day}. Registrer ein ny i portalen i god tid. Etter den dagen kan de ikkje sende inn saker som krev det.
  action: Registrer ny
