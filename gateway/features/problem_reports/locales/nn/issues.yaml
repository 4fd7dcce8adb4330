issue:
  title: Meld ein feil
  lead: Er det noko i portalen som ikkje verkar eller er vanskeleg å forstå? Fortel oss det her. Gjeld det ei sak, skriv du på saka.
  known_already: Dette veit vi om
  what: Kva skjedde?
  what_help: Skriv kva du prøvde å gjere, og kva som skjedde i staden.
  email: E-post
  email_help: Oppgje han om du vil ha svar.
  sent_too: Dette blir òg sendt
  page: Sida det gjeld
  request_id: Referanse
  browser: Nettlesar
  build: Versjon av portalen
  reporter: Namn
  nothing_else: Det du har skrive i andre skjema, blir ikkje sendt.
  send: Send feilmeldinga
  sent: Takk for at du sa frå
  sent_words: Feilmeldinga har nummer {reference}. Ta vare på adressa til denne sida om du vil følgje med. Har vi e-posten din, høyrer du frå oss når vi har svara eller retta feilen.
  picture: Legg ved eit skjermbilete
  picture_sent: Biletet er motteke. Du kan leggje ved fleire.
  choose_picture: Bilete
  picture_help: Sjekk at biletet ikkje viser meir enn det vi treng å sjå. Berre administratorane hos vassverket ser det.
  send_picture: Send biletet
  state:
    new: Ny
    known: Kjend feil
    mended: Retta
    no_fault: Ikkje ein feil
issues:
  title: Feilmeldingar
  lead: Det folk melder om feil i sjølve portalen.
  view:
    open: Opne
    settled: Ferdige
  none: Ingen feilmeldingar her.
  doubles:
    one: meld av éin til
    other: meld av {count} til
  is_published: står på statussida
  numbered: Feilmelding {reference}
  pictures: Skjermbilete
  picture_of: Skjermbilete til feilmelding {reference}
  joined: Andre som har meldt det same
  answered: Svaret frå {name}
  part_of: Blir svara på saman med ei anna feilmelding
  part: Skil dei igjen
  settle: Svar
  state: Korleis står det til?
  answer: Svar til den som melde frå
  answer_help: Blir sendt på e-post til alle som har meldt feilen. Når du vel «Retta», får dei beskjed om det sjølv om du ikkje skriv noko.
  save: Lagre og send
  publish: Gjer han til ein kjend feil
  publish_again: Endre det som står på statussida
  publish_words: Blir vist for alle på statussida og for dei som skal melde ein feil.
  known_title: Kva er feil?
  workaround: Kva kan ein gjere i mellomtida?
  workaround_help: Skriv det så enkelt som mogleg.
  publish_button: Publiser
  same: Nokon andre har meldt det same
  same_as: Kva feilmelding?
  same_help: Den du vel, blir ståande, og svaret dit går til alle.
  join: Slå saman
portal_status:
  title: Status
  all_up: Alt verkar som det skal.
  some_down: Noko verkar ikkje akkurat no. Vi er varsla og arbeider med det.
  now: Akkurat no
  task:
    emergencies: Melde noko akutt
    login: Logge inn
    applications: Søknader og saker
    documents: Dokument og vedlegg
    messages: Varsel og kunngjeringar
  works: Verkar
  down: Verkar ikkje
  saved: Det du har lagra, er trygt. Er det akutt, så ring nummeret øvst på sida.
  checked: Kontrollert kl. {when}.
  again: Kontroller på nytt
  freezes: Planlagd nedetid
  no_freezes: Inga nedetid er planlagd.
  known: Kjende feil
  none_known: Vi kjenner ikkje til nokon feil.
  not_said: Vi får ikkje henta lista akkurat no.
  since: Sidan {day}
releases:
  title: Nytt i portalen
  version: Versjon {version}, {day}
  since_last: Nytt sidan sist
refusal:
  IssueNotFound: Vi finn ikkje feilmeldinga.
  IssueJoined: Denne er slått saman med ei anna feilmelding. Svar på den i staden.
sent_message:
  issue_answered: Svar på feilmelding om portalen
trail:
  kind:
    issue: Feilmelding
  did:
    issue_reported: Feil i portalen meld
    issue_settled: Feilmelding behandla
    issue_joined: Feilmeldingar slått saman
    issue_parted: Feilmeldingar skilde
    issue_published: Kjend feil publisert
    issue_forgotten: Feilmelding sletta
