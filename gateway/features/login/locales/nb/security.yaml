security:
  title: Sikkerhet
  lead: Hvordan du logger inn, hvor du er logget inn, og hva som har skjedd med brukeren din.
  go: Åpne Sikkerhet
  ways: Slik bekrefter du innlogging
  at_employer: Du logger inn med arbeidsgiverens innlogging. Passord, mobil og passnøkkel styrer du der.
  ways_words: Sett opp mer enn én måte, så står du ikke fast hvis telefonen blir borte.
  none: Ikke satt opp
  held: Mobilnummeret ditt er nytt
  held_words: Av hensyn til sikkerheten kan du ikke endre innloggingsmåter, gi andre tilgang eller lage API-nøkler før {until}.
  everywhere: Logg ut overalt
  everywhere_words: Avslutter alle økter i begge portalene, også denne.
  events: Hendelser
  events_words: Det som har skjedd med brukeren din. Kjenner du ikke igjen noe, bytt passord og logg ut overalt.
  all_events: Vis alle hendelser
  no_events: Ingen hendelser ennå.
  done:
    app: Appen er satt opp. Du kan bruke koder fra den ved innlogging.
    app_fjernet: Appen er fjernet.
    passnokkel: Passnøkkelen er lagt til.
    passnokkel_fjernet: Passnøkkelen er fjernet.
    mobil: Mobilnummeret er endret. Koder sendes heretter dit.
    passord: Passordet er endret.
    okt: Økten er avsluttet.
    ansattporten: Du kan nå logge inn med Ansattporten.
    ansattporten_fjernet: Koblingen til Ansattporten er fjernet.
  sms:
    name: Kode på SMS
    change: Bytt mobilnummer
    lead: Vi sender en kode til det nye nummeret. Det gamle nummeret og e-posten din får beskjed, og andre økter avsluttes.
    now: Nummeret ditt nå er
    new: Nytt mobilnummer
    confirm: Bytt nummer
  app:
    name: Kode fra app
    add: Sett opp app
    since: Satt opp {day}
    remove: Fjern appen
    lead: En app for engangskoder, for eksempel i passordhvelvet ditt, virker også uten dekning.
    move: Flytt til ny telefon
    scan: Skann koden med appen
    qr: QR-kode som setter opp appen
    open: Åpne i en app på denne enheten
    by_hand: Kan du ikke skanne? Skriv inn nøkkelen
    first: Skriv koden appen viser
    first_help: Seks siffer. Appen er satt opp når koden er riktig.
    confirm: Bekreft
  passkeys:
    name: Passnøkler
    count:
      one: Én passnøkkel
      other: "{count} passnøkler"
    manage: Se passnøkler
    lead: Med en passnøkkel logger du inn med fingeravtrykk, ansikt eller PIN, uten passord og kode. Ingen kan lure den fra deg.
    needs_password: Brukes sammen med passordet. Når den har bedt om fingeravtrykk, ansikt eller PIN ved én slik innlogging, holder den alene.
    yours: Passnøklene dine
    added: Lagt til {day}
    new_name: Nytt navn på {name}
    rename: Endre navn
    remove: Fjern {name}
    add: Legg til passnøkkel
    label: Navn
    label_help: Så du kjenner den igjen, for eksempel «Telefonen min».
    make: Lag passnøkkel
    needs_script: Nettleseren må kunne kjøre skript for å lage og bruke passnøkler.
    not_now: Passnøkkelen kunne ikke brukes. Prøv en gang til, eller velg en annen måte.
    use: Bruk passnøkkel
    use_words: Bekreft med fingeravtrykk, ansikt, PIN eller sikkerhetsnøkkel.
    go: Bruk passnøkkel
  codes:
    name: Gjenopprettingskoder
    left:
      one: Én kode igjen
      other: "{count} koder igjen"
    no_codes: Du har ingen koder.
    make: Lag nye koder
    lead: Ti koder på papir, til den dagen telefonen er borte. Hver kode kan brukes én gang sammen med passordet.
    ready: Ha en skriver eller et trygt sted å lagre klart.
    void: Nye koder gjør de gamle ubrukelige.
    once: Kodene vises bare nå
    once_words: Skriv dem ut eller lagre dem et trygt sted før du forlater siden.
    these: Kodene dine
    download: Last ned
    print: Du kan også skrive ut siden.
    kept: Jeg har tatt vare på kodene
  password:
    name: Passord
    kept: Satt
    change: Bytt passord
    lead: Andre økter avsluttes, og du får beskjed. Passnøkler må brukes sammen med det nye passordet én gang, og en kobling til Ansattporten fjernes.
    now: Nåværende passord
    new: Nytt passord
    rules: Minst ti tegn. Ikke navnet ditt, e-postadressen eller et vanlig passord.
  go_on:
    title: Bekreftet
    lead: Nå gjør vi det du ba om.
    go: Fortsett
  step_up:
    title: Bekreft at det er deg
    lead: Dette gjelder sikkerheten din, så vi spør en gang til.
    sms: Vi kan sende en kode på SMS til
    none: Du logger inn med arbeidsgiverens innlogging. Logg ut og inn igjen for å gå videre.
    go: Bekreft
    back: Tilbake til Sikkerhet
  forgotten:
    title: Glemt passord?
    lead: Skriv e-postadressen din, så sender vi en lenke.
    send: Send lenke
    asked: Sjekk e-posten
    asked_words: Hvis adressen hører til en bruker her, har vi sendt en lenke. Den gjelder i 30 minutter. Vi sender høyst én i minuttet.
    back: Til innlogging
    then: Etterpå logger du inn med det nye passordet og bekrefter som før.
    set: Lagre passordet
    again: Be om en ny lenke
    done: Passordet er lagret. Logg inn med det.
  method:
    sms: Kode på SMS
    totp: Kode fra app
    passkey: Passnøkkel
    recovery: Gjenopprettingskode
    provider: Arbeidsgiverens innlogging
    passwordless: Passnøkkel uten passord
    ansattporten: Ansattporten
  tag:
    logged_in: Logget inn
    logged_out: Logget ut
    session_ended: Økt avsluttet
    login_refused: Mislykket innlogging
    stepped_up: Bekreftet på nytt
    device_seen: Ny enhet
    mobile_changed: Mobilnummer endret
    totp_added: App lagt til
    totp_removed: App fjernet
    passkey_added: Passnøkkel lagt til
    passkey_removed: Passnøkkel fjernet
    ansattporten_linked: Koblet til Ansattporten
    ansattporten_unlinked: Koblingen til Ansattporten fjernet
    recovery_codes_made: Nye gjenopprettingskoder laget
    recovery_code_used: Gjenopprettingskode brukt
    password_changed: Passord byttet
    password_reset: Passord satt på nytt med lenke
    reset_link_sent: Lenke til nytt passord sendt
