sms: "{utility} har godkjent føretaket dykkar. De kan no sende inn søknader og meldingar: {link}"
email:
  subject: Føretaket er godkjent
  body: |
    Hei!

    {utility} har godkjent {firm} (organisasjonsnummer {orgnr}). De kan no logge inn og sende inn saker.

    {note}
  action: Gå til Entreprenørportalen
