# Staff pages for message previews and failed deliveries.
sent_texts:
  title: Meldingar vi sender
  lead: Slik ser meldingane frå portalen ut.
  example: Med oppdikta opplysningar, på kvart språk.
  can_wait: Mottakaren kan velje å få denne samla med andre, eller la vere å få henne.
  parts:
    one: Går som éin SMS.
    other: 'Går som {count} SMS-ar.'
  cost: 'Det kostar {kroner} kr å sende.'
delivery_failed:
  title: Dette kom ikkje fram
  again: Send på nytt
  invite_again: Send på nytt frå Tilsette
