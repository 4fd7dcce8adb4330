sms: "Vatnet er stengt. Det blir ikkje sett på av seg sjølv: bestill når det skal på att. {link}"
email:
  subject: 'Vatnet er stengt, sak {number}'
  body: |
    Hei!

    {utility} har stengt vatnet, {place} (sak {number}).

    Vatnet blir ikkje sett på av seg sjølv, og ingen har bestilt det enno. Bestill i portalen eller ring oss når det skal på att.
  action: Bestill å setje på vatnet
