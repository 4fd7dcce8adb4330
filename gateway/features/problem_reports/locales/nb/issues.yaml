issue:
  title: Meld en feil
  lead: Er det noe i portalen som ikke virker eller er vanskelig å forstå? Fortell oss det her. Gjelder det en sak, skriver du på saken.
  known_already: Dette vet vi om
  what: Hva skjedde?
  what_help: Skriv hva du prøvde å gjøre, og hva som skjedde i stedet.
  email: E-post
  email_help: Oppgi den hvis du vil ha svar.
  sent_too: Dette sendes også
  page: Siden det gjelder
  request_id: Referanse
  browser: Nettleser
  build: Versjon av portalen
  reporter: Navn
  nothing_else: Det du har skrevet i andre skjemaer, blir ikke sendt.
  send: Send feilmeldingen
  sent: Takk for at du sa fra
  sent_words: Feilmeldingen har nummer {reference}. Ta vare på adressen til denne siden hvis du vil følge med. Har vi e-posten din, hører du fra oss når vi har svart eller rettet feilen.
  picture: Legg ved et skjermbilde
  picture_sent: Bildet er mottatt. Du kan legge ved flere.
  choose_picture: Bilde
  picture_help: Sjekk at bildet ikke viser mer enn det vi trenger å se. Bare administratorene hos vannverket ser det.
  send_picture: Send bildet
  state:
    new: Ny
    known: Kjent feil
    mended: Rettet
    no_fault: Ikke en feil
issues:
  title: Feilmeldinger
  lead: Det folk melder om feil i selve portalen.
  view:
    open: Åpne
    settled: Ferdige
  none: Ingen feilmeldinger her.
  doubles:
    one: meldt av én til
    other: meldt av {count} til
  is_published: vises på statussiden
  numbered: Feilmelding {reference}
  pictures: Skjermbilder
  picture_of: Skjermbilde til feilmelding {reference}
  joined: Andre som har meldt det samme
  answered: Svaret fra {name}
  part_of: Besvares sammen med en annen feilmelding
  part: Skill dem igjen
  settle: Svar
  state: Hvordan står det til?
  answer: Svar til den som meldte fra
  answer_help: Sendes på e-post til alle som har meldt feilen. Når du velger «Rettet», får de beskjed om det selv om du ikke skriver noe.
  save: Lagre og send
  publish: Gjør den til en kjent feil
  publish_again: Endre det som står på statussiden
  publish_words: Vises for alle på statussiden og for dem som skal melde en feil.
  known_title: Hva er feil?
  workaround: Hva kan man gjøre i mellomtiden?
  workaround_help: Skriv det så enkelt som mulig.
  publish_button: Publiser
  same: Noen andre har meldt det samme
  same_as: Hvilken feilmelding?
  same_help: Den du velger, blir stående, og svaret dit går til alle.
  join: Slå sammen
portal_status:
  title: Status
  all_up: Alt virker som det skal.
  some_down: Noe virker ikke akkurat nå. Vi er varslet og arbeider med det.
  now: Akkurat nå
  task:
    emergencies: Melde noe akutt
    login: Logge inn
    applications: Søknader og saker
    documents: Dokumenter og vedlegg
    messages: Varsler og kunngjøringer
  works: Virker
  down: Virker ikke
  saved: Det du har lagret, er trygt. Er det akutt, så ring nummeret øverst på siden.
  checked: Kontrollert kl. {when}.
  again: Kontroller på nytt
  freezes: Planlagt nedetid
  no_freezes: Ingen nedetid er planlagt.
  known: Kjente feil
  none_known: Vi kjenner ikke til noen feil.
  not_said: Vi får ikke hentet listen akkurat nå.
  since: Siden {day}
releases:
  title: Nytt i portalen
  version: Versjon {version}, {day}
  since_last: Nytt siden sist
refusal:
  IssueNotFound: Vi finner ikke feilmeldingen.
  IssueJoined: Denne er slått sammen med en annen feilmelding. Svar på den i stedet.
sent_message:
  issue_answered: Svar på feilmelding om portalen
trail:
  kind:
    issue: Feilmelding
  did:
    issue_reported: Feil i portalen meldt
    issue_settled: Feilmelding behandlet
    issue_joined: Feilmeldinger slått sammen
    issue_parted: Feilmeldinger skilt
    issue_published: Kjent feil publisert
    issue_forgotten: Feilmelding slettet
