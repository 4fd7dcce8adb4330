by_post:
  receipt:
    next: Saka går til ein saksbehandlar. De får svar i brev.
    next_zone: Saka går til {zone}. De får svar i brev.
    summary_heading: Dette har vi registrert
  deficiency:
    how: Send svaret i posten eller på e-post, og oppgi saksnummeret. Treng de lengre tid, må de seie frå før fristen.
    marked: Sjå side {page} av dokumentet.
  decision:
    appeal_how: Klaga skal vere skriftleg og sendast til oss i posten eller på e-post. Skriv kva vedtak de klagar på, kva de ønskjer endra, og kvifor (forvaltningslova § 32).
  acceptance:
    next: Sei frå til oss kva føretak som gjer arbeidet, om det ikkje alt er gjort.
  closing:
    asked: Vi bad om opplysningar {asked}, med svarfrist {due}, men har ikkje fått svar på alt.
    next: Skal arbeidet behandlast, må de sende ein ny søknad.
