sms: "{utility} har godkjent foretaket deres. Dere kan nå sende inn søknader og meldinger: {link}"
email:
  subject: Foretaket er godkjent
  body: |
    Hei!

    {utility} har godkjent {firm} (organisasjonsnummer {orgnr}). Dere kan nå logge inn og sende inn saker.

    {note}
  action: Gå til Entreprenørportalen
