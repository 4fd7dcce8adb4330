security:
  title: Sikkerheit
  lead: Korleis du loggar inn, kvar du er logga inn, og kva som har skjedd med brukaren din.
  go: Opne Sikkerheit
  ways: Slik stadfestar du innlogging
  at_employer: Du loggar inn med innlogginga til arbeidsgivaren. Passord, mobil og passnøkkel styrer du der.
  ways_words: Set opp meir enn éin måte, så står du ikkje fast om telefonen blir borte.
  none: Ikkje sett opp
  held: Mobilnummeret ditt er nytt
  held_words: Av omsyn til sikkerheita kan du ikkje endre innloggingsmåtar, gi andre tilgang eller lage API-nøklar før {until}.
  everywhere: Logg ut overalt
  everywhere_words: Avsluttar alle økter i begge portalane, denne òg.
  events: Hendingar
  events_words: Det som har skjedd med brukaren din. Kjenner du ikkje att noko, byt passord og logg ut overalt.
  all_events: Vis alle hendingar
  no_events: Ingen hendingar enno.
  done:
    app: Appen er sett opp. Du kan bruke kodar frå han ved innlogging.
    app_fjernet: Appen er fjerna.
    passnokkel: Passnøkkelen er lagd til.
    passnokkel_fjernet: Passnøkkelen er fjerna.
    mobil: Mobilnummeret er endra. Kodar blir heretter sende dit.
    passord: Passordet er endra.
    okt: Økta er avslutta.
    ansattporten: Du kan no logge inn med Ansattporten.
    ansattporten_fjernet: Koplinga til Ansattporten er fjerna.
  sms:
    name: Kode på SMS
    change: Byt mobilnummer
    lead: Vi sender ein kode til det nye nummeret. Det gamle nummeret og e-posten din får beskjed, og andre økter blir avslutta.
    now: Nummeret ditt no er
    new: Nytt mobilnummer
    confirm: Byt nummer
  app:
    name: Kode frå app
    add: Set opp app
    since: Sett opp {day}
    remove: Fjern appen
    lead: Ein app for eingongskodar, til dømes i passordkvelvet ditt, verkar òg utan dekning.
    move: Flytt til ny telefon
    scan: Skann koden med appen
    qr: QR-kode som set opp appen
    open: Opne i ein app på denne eininga
    by_hand: Kan du ikkje skanne? Skriv inn nøkkelen
    first: Skriv koden appen viser
    first_help: Seks siffer. Appen er sett opp når koden er rett.
    confirm: Stadfest
  passkeys:
    name: Passnøklar
    count:
      one: Éin passnøkkel
      other: "{count} passnøklar"
    manage: Sjå passnøklar
    lead: Med ein passnøkkel loggar du inn med fingeravtrykk, ansikt eller PIN, utan passord og kode. Ingen kan lure han frå deg.
    needs_password: Blir brukt saman med passordet. Når han har bede om fingeravtrykk, ansikt eller PIN ved éi slik innlogging, held han åleine.
    yours: Passnøklane dine
    added: Lagd til {day}
    new_name: Nytt namn på {name}
    rename: Endre namn
    remove: Fjern {name}
    add: Legg til passnøkkel
    label: Namn
    label_help: Så du kjenner han att, til dømes «Telefonen min».
    make: Lag passnøkkel
    needs_script: Nettlesaren må kunne køyre skript for å lage og bruke passnøklar.
    not_now: Passnøkkelen kunne ikkje brukast. Prøv ein gong til, eller vel ein annan måte.
    use: Bruk passnøkkel
    use_words: Stadfest med fingeravtrykk, ansikt, PIN eller sikkerheitsnøkkel.
    go: Bruk passnøkkel
  codes:
    name: Gjenopprettingskodar
    left:
      one: Éin kode att
      other: "{count} kodar att"
    no_codes: Du har ingen kodar.
    make: Lag nye kodar
    lead: Ti kodar på papir, til den dagen telefonen er borte. Kvar kode kan brukast éin gong saman med passordet.
    ready: Ha ein skrivar eller ein trygg stad å lagre klar.
    void: Nye kodar gjer dei gamle ubrukelege.
    once: Kodane blir berre viste no
    once_words: Skriv dei ut eller lagre dei ein trygg stad før du går frå sida.
    these: Kodane dine
    download: Last ned
    print: Du kan òg skrive ut sida.
    kept: Eg har teke vare på kodane
  password:
    name: Passord
    kept: Sett
    change: Byt passord
    lead: Andre økter blir avslutta, og du får beskjed. Passnøklar må brukast saman med det nye passordet éin gong, og ei kopling til Ansattporten blir fjerna.
    now: Noverande passord
    new: Nytt passord
    rules: Minst ti teikn. Ikkje namnet ditt, e-postadressa eller eit vanleg passord.
  go_on:
    title: Stadfesta
    lead: No gjer vi det du bad om.
    go: Hald fram
  step_up:
    title: Stadfest at det er du
    lead: Dette gjeld sikkerheita di, så vi spør ein gong til.
    sms: Vi kan sende ein kode på SMS til
    none: Du loggar inn med innlogginga til arbeidsgivaren. Logg ut og inn att for å gå vidare.
    go: Stadfest
    back: Tilbake til Sikkerheit
  forgotten:
    title: Gløymt passord?
    lead: Skriv e-postadressa di, så sender vi ei lenkje.
    send: Send lenkje
    asked: Sjekk e-posten
    asked_words: Om adressa høyrer til ein brukar her, har vi sendt ei lenkje. Ho gjeld i 30 minutt. Vi sender høgst éi i minuttet.
    back: Til innlogging
    then: Etterpå loggar du inn med det nye passordet og stadfestar som før.
    set: Lagre passordet
    again: Be om ei ny lenkje
    done: Passordet er lagra. Logg inn med det.
  method:
    sms: Kode på SMS
    totp: Kode frå app
    passkey: Passnøkkel
    recovery: Gjenopprettingskode
    provider: Innlogginga til arbeidsgivaren
    passwordless: Passnøkkel utan passord
    ansattporten: Ansattporten
  tag:
    logged_in: Logga inn
    logged_out: Logga ut
    session_ended: Økt avslutta
    login_refused: Mislukka innlogging
    stepped_up: Stadfesta på nytt
    device_seen: Ny eining
    mobile_changed: Mobilnummer endra
    totp_added: App lagd til
    totp_removed: App fjerna
    passkey_added: Passnøkkel lagd til
    passkey_removed: Passnøkkel fjerna
    ansattporten_linked: Kopla til Ansattporten
    ansattporten_unlinked: Koplinga til Ansattporten fjerna
    recovery_codes_made: Nye gjenopprettingskodar laga
    recovery_code_used: Gjenopprettingskode brukt
    password_changed: Passord bytt
    password_reset: Passord sett på nytt med lenkje
    reset_link_sent: Lenkje til nytt passord send
