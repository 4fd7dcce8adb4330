# Staff pages for message previews and failed deliveries.
sent_texts:
  title: Meldinger vi sender
  lead: Slik ser meldingene fra portalen ut.
  example: Med oppdiktede opplysninger, på hvert språk.
  can_wait: Mottakeren kan velge å få denne samlet med andre, eller la være å få den.
  parts:
    one: Går som én SMS.
    other: 'Går som {count} SMS-er.'
  cost: 'Det koster {kroner} kr å sende.'
delivery_failed:
  title: Dette kom ikke fram
  again: Send på nytt
  invite_again: Send på nytt fra Ansatte
