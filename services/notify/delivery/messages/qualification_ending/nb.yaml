email:
  subject: "{title} går ut {day}"
  body: |
    Hei!

    {title} ({certificate}) for {firm} går ut {day}. Registrer en ny i portalen i god tid. Etter den dagen kan dere ikke sende inn saker som krever den.
  action: Registrer ny
