by_post:
  receipt:
    next: Saken går til en saksbehandler. Dere får svar i brev.
    next_zone: Saken går til {zone}. Dere får svar i brev.
    summary_heading: Dette har vi registrert
  deficiency:
    how: Send svaret i posten eller på e-post, og oppgi saksnummeret. Trenger dere lengre tid, må dere si fra før fristen.
    marked: Se side {page} av dokumentet.
  decision:
    appeal_how: Klagen skal være skriftlig og sendes til oss i posten eller på e-post. Skriv hvilket vedtak dere klager på, hva dere ønsker endret, og hvorfor (forvaltningsloven § 32).
  acceptance:
    next: Si fra til oss hvilket foretak som gjør arbeidet, hvis det ikke alt er gjort.
  closing:
    asked: Vi ba om opplysninger {asked}, med svarfrist {due}, men har ikke fått svar på alt.
    next: Skal arbeidet behandles, må dere sende en ny søknad.
