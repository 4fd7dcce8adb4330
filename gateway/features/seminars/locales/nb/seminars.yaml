seminars:
  title: Fagdager
  lead: Opplæring og nytt fra vannverket, for fagfolk.
  all: Alle fagdager
  coming: Kommende
  held: Tidligere
  none: Ingen fagdager er planlagt.
  when: Når
  where: Hvor
  answer_by: Siste dag for påmelding
  at: Kl. {hours}
  for_whom: "For: {who}"
  for_all: For alle foretak
  for_others: Denne delen er for andre fagområder enn deres.
  free:
    one: Én ledig plass
    other: "{count} ledige plasser"
  full: Fullt, venteliste
  sign_up: Meld på
  wait: Stå på venteliste
  change: Endre påmeldingen
  calendar: Legg i kalenderen
  called_off: Fagdagen er avlyst
  you_come:
    one: Dere er påmeldt med én person
    other: Dere er påmeldt med {count} personer
  you_come_words: Blir det flere eller færre, endrer dere påmeldingen her.
  you_wait: Dere står som nummer {number} på ventelisten
  you_wait_words:
    one: Dere får beskjed når det er plass til én person.
    other: Dere får beskjed når det er plass til {count} personer.
  invitations: Invitasjoner
  mail_wanted: Dere får e-post når vi inviterer til fagdager for deres fagområder.
  mail_unwanted: Dere får ikke invitasjoner til fagdager på e-post.
  no_mail: Ikke send oss invitasjoner
  mail_again: Send oss invitasjoner
  end_mail: Vil dere slutte å få invitasjoner til fagdager?
  mail_ended: Dere får ikke flere invitasjoner til fagdager
  mail_ended_words: Vil dere ha dem likevel, velger dere «Send oss invitasjoner» under Fagdager når dere er logget inn.
  thanks: Takk for oppmøtet
  came:
    one: Én deltok
    other: "{count} deltok"
  answers: Spørsmål og svar
  state:
    draft: Utkast
    open: Åpen for påmelding
    closed: Påmeldingen er stengt
    held: Avholdt
    called_off: Avlyst
sign_ups:
  title: Påmeldte
  how_many: Hvor mange kommer fra {firm}?
  free:
    one: Det er én ledig plass. Er dere flere, kommer dere på ventelisten.
    other: Det er {count} ledige plasser. Er dere flere, kommer dere på ventelisten.
  waiting_list: Det er fullt. Dere kommer på ventelisten og får beskjed når det er plass.
  more:
    one: Det er plass til én til.
    other: Det er plass til {count} til.
  no_more: Dere beholder plassene deres. Det er fullt, så dere kan ikke bli flere.
  keep_number: Dere beholder nummeret på ventelisten.
  names: Hvem kommer?
  names_help: Ett navn på hver linje. Da lager vi navneskilt.
  needs: Trenger noen noe spesielt?
  needs_help: For eksempel plass til rullestol, teleslynge eller mat uten gluten. Ikke skriv hvem det gjelder.
  questions: Spørsmål på forhånd
  questions_help: Det dere vil at vi tar opp på fagdagen.
  save: Lagre
  withdraw: Meld avbud
  withdraw_words: Plassene går til andre som venter.
  file: Last ned som regneark
  people:
    one: Én person
    other: "{count} personer"
  waits_as: Nummer {number} på ventelisten
  none: Ingen er påmeldt ennå.
  badges: Navneskilt
  badges_words: Skriv ut siden fra nettleseren. Plasser uten navn får tomme skilt.
  column:
    slot: Pulje
    firm: Foretak
    orgnr: Org.nr.
    headcount: Antall
    waits_as: Nummer på venteliste
    came: Møtt
    names: Navn
    needs: Behov
    questions: Spørsmål
    contact: Kontaktperson
    email: E-post
    phone: Telefon
seminar_desk:
  thanks: Noen ord til dem som kom
  thanks_words: Teksten kommer på siden til fagdagen og på e-post til alle som var med, med lenke til presentasjoner og tilbakemelding. Legg ut presentasjonene først.
  thanked: Takken er sendt. Endrer du teksten, endres den bare på siden.
  thank: Send takk
  invitations: Invitasjoner
  invited:
    one: Ett foretak er invitert.
    other: "{count} foretak er invitert."
  to_invite:
    one: Ett godkjent foretak med disse fagområdene er ikke invitert ennå.
    other: "{count} godkjente foretak med disse fagområdene er ikke invitert ennå."
  all_invited: Alle godkjente foretak med disse fagområdene er invitert, påmeldt eller har takket nei til invitasjoner.
  invite: Send invitasjon på e-post
  new: Ny fagdag
  change: Endre fagdagen
  drafts: Ikke publisert ennå
  none: Ingen fagdager ennå.
  publish: Publiser og åpne for påmelding
  name: Tittel
  about: Hva handler den om?
  about_help: Noen få setninger. Programmet skriver du under.
  day: Dato
  venue_help: Rom eller bygg, slik folk kjenner det.
  address: Adresse
  slot: Pulje {number}
  another_slot: Del dagen i enda en pulje
  capacity: Antall plasser
  professions: For hvem?
  professions_help: Bare foretak med disse fagområdene kan melde seg på. Velg ingen hvis den er for alle.
  programme: Program
  programme_help: "Én linje for hvert innslag, med semikolon mellom: 08:30; Slik søker dere; Navn på den som holder det"
  taken: "{taken} av {capacity} plasser er tatt"
  waiting:
    one: Én person venter
    other: "{count} personer venter"
  call_off: Avlys fagdagen
  call_off_words: Alle påmeldte får beskjed. Dette kan ikke angres.
  why: Hvorfor?
attendance:
  title: Oppmøte
  here: "{came} av {expected} er her"
  firm_here:
    one: Én er her
    other: "{count} er her"
  how_many: Antall fra {firm}
  count: Registrer
  walk_ins: Kom uten påmelding
feedback:
  title: Hva syntes du om fagdagen?
  useful: Var den nyttig for deg?
  score:
    "5": Svært nyttig
    "4": Nyttig
    "3": Ganske nyttig
    "2": Litt nyttig
    "1": Ikke nyttig
  text: Hva var bra, og hva kan bli bedre?
  text_help: Spør gjerne også. Vi svarer på e-post.
  send: Send
  given: Takk for tilbakemeldingen. Du kan endre den her.
remarks:
  title: Innspill
  lead: Spørsmål fra påmeldingene og tilbakemeldinger. Svar på dem, eller ta dem av listen.
  none: Ingen innspill ennå.
  waits: Venter på svar
  answered: Besvart av {name}
  closed: Lukket av {name}
  asked: Spurte ved påmeldingen
  useful:
    one: Ett svar, {average} av 5 i snitt
    other: "{count} svar, {average} av 5 i snitt"
  answer: Svar
  answer_help: Går på e-post til den som skrev det.
  public: Vis også på siden
  public_yes: Vis spørsmålet og svaret på siden til fagdagen, uten hvem som spurte
  send: Send svaret
  close: Lukk uten svar
refusal:
  InvitationLinkUnknown: Lenken er ikke fra en invitasjon vi har sendt.
  SeminarNotHeld: Det kan gjøres når fagdagen er holdt, for dem som var med.
  RemarkNotFound: Noen har allerede svart på dette, eller det er borte.
  SeminarNotFound: Vi finner ikke fagdagen.
  SeminarOver: Fagdagen er allerede holdt eller avlyst.
  SlotInUse: Noen er påmeldt til den delen du vil fjerne.
  ApprovedFirmsOnly: Foretaket må være godkjent før dere kan melde dere på.
  SlotForOthers: Denne delen er for andre fagområder enn deres.
  SignUpClosed: Påmeldingen er stengt.
  SlotFull: Det er ikke plass til så mange. Dere beholder plassene dere har.
refusal_detail:
  SlotInUse: Det gjelder pulje {slot}.
  SignUpClosed: Er dere påmeldt, kan dere melde avbud eller komme færre helt til det begynner.
  SlotFull: "Ledige plasser: {free}."
field:
  after_the_day: Velg en dag som ikke er etter fagdagen.
sent_message:
  seminar_invitation_again: Påminning om invitasjon til fagdag
  seminar_answer: Svar på innspill til fagdag
  seminar_reminder: Påminning om fagdag
  seminar_moved: Ny tid eller nytt sted for fagdag
  seminar_moved_up: Plass på fagdag etter venteliste
  seminar_sign_up_changed: Påmelding til fagdag endret
trail:
  kind:
    seminar: Fagdag
  did:
    seminar_written: Fagdag skrevet
    seminar_published: Fagdag publisert
    seminar_discarded: Utkast til fagdag forkastet
    seminar_called_off: Fagdag avlyst
    seminar_signed_up: Påmelding til fagdag
    seminar_sign_up_withdrawn: Avbud til fagdag
    seminar_invitation: Invitasjon til fagdag
    seminar_mail_chosen: Invitasjoner til fagdager valgt
    seminar_attendance_counted: Oppmøte på fagdag registrert
    seminar_thanks: Takk for fagdag sendt
    seminar_thanks_corrected: Takk for fagdag rettet
    seminar_feedback_given: Tilbakemelding på fagdag
    seminar_remark_settled: Innspill til fagdag fulgt opp
