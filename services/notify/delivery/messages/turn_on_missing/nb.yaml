sms: "Vannet er stengt. Det settes ikke på av seg selv: bestill når det skal på igjen. {link}"
email:
  subject: 'Vannet er stengt, sak {number}'
  body: |
    Hei!

    {utility} har stengt vannet, {place} (sak {number}).

    Vannet settes ikke på av seg selv, og ingen har bestilt det ennå. Bestill i portalen eller ring oss når det skal på igjen.
  action: Bestill å sette på vannet
