seminars:
  title: Fagdagar
  lead: Opplæring og nytt frå vassverket, for fagfolk.
  all: Alle fagdagar
  coming: Kommande
  held: Tidlegare
  none: Ingen fagdagar er planlagde.
  when: Når
  where: Kvar
  answer_by: Siste dag for påmelding
  at: Kl. {hours}
  for_whom: "For: {who}"
  for_all: For alle føretak
  for_others: Denne delen er for andre fagområde enn dykkar.
  free:
    one: Éin ledig plass
    other: "{count} ledige plassar"
  full: Fullt, venteliste
  sign_up: Meld på
  wait: Stå på venteliste
  change: Endre påmeldinga
  calendar: Legg i kalenderen
  called_off: Fagdagen er avlyst
  you_come:
    one: De er påmelde med éin person
    other: De er påmelde med {count} personar
  you_come_words: Blir de fleire eller færre, endrar de påmeldinga her.
  you_wait: De står som nummer {number} på ventelista
  you_wait_words:
    one: De får beskjed når det er plass til éin person.
    other: De får beskjed når det er plass til {count} personar.
  invitations: Invitasjonar
  mail_wanted: De får e-post når vi inviterer til fagdagar for fagområda dykkar.
  mail_unwanted: De får ikkje invitasjonar til fagdagar på e-post.
  no_mail: Ikkje send oss invitasjonar
  mail_again: Send oss invitasjonar
  end_mail: Vil de slutte å få invitasjonar til fagdagar?
  mail_ended: De får ikkje fleire invitasjonar til fagdagar
  mail_ended_words: Vil de ha dei likevel, vel de «Send oss invitasjonar» under Fagdagar når de er logga inn.
  thanks: Takk for oppmøtet
  came:
    one: Éin deltok
    other: "{count} deltok"
  answers: Spørsmål og svar
  state:
    draft: Utkast
    open: Open for påmelding
    closed: Påmeldinga er stengd
    held: Halden
    called_off: Avlyst
sign_ups:
  title: Påmelde
  how_many: Kor mange kjem frå {firm}?
  free:
    one: Det er éin ledig plass. Er de fleire, kjem de på ventelista.
    other: Det er {count} ledige plassar. Er de fleire, kjem de på ventelista.
  waiting_list: Det er fullt. De kjem på ventelista og får beskjed når det er plass.
  more:
    one: Det er plass til éin til.
    other: Det er plass til {count} til.
  no_more: De beheld plassane dykkar. Det er fullt, så de kan ikkje bli fleire.
  keep_number: De beheld nummeret på ventelista.
  names: Kven kjem?
  names_help: Eitt namn på kvar linje. Då lagar vi namneskilt.
  needs: Treng nokon noko spesielt?
  needs_help: Til dømes plass til rullestol, teleslynge eller mat utan gluten. Ikkje skriv kven det gjeld.
  questions: Spørsmål på førehand
  questions_help: Det de vil at vi tek opp på fagdagen.
  save: Lagre
  withdraw: Meld avbod
  withdraw_words: Plassane går til andre som ventar.
  file: Last ned som rekneark
  people:
    one: Éin person
    other: "{count} personar"
  waits_as: Nummer {number} på ventelista
  none: Ingen er påmelde enno.
  badges: Namneskilt
  badges_words: Skriv ut sida frå nettlesaren. Plassar utan namn får tomme skilt.
  column:
    slot: Pulje
    firm: Føretak
    orgnr: Org.nr.
    headcount: Tal på personar
    waits_as: Nummer på venteliste
    came: Møtt
    names: Namn
    needs: Behov
    questions: Spørsmål
    contact: Kontaktperson
    email: E-post
    phone: Telefon
seminar_desk:
  thanks: Nokre ord til dei som kom
  thanks_words: Teksten kjem på sida til fagdagen og på e-post til alle som var med, med lenkje til presentasjonar og tilbakemelding. Legg ut presentasjonane først.
  thanked: Takken er send. Endrar du teksten, blir han berre endra på sida.
  thank: Send takk
  invitations: Invitasjonar
  invited:
    one: Eitt føretak er invitert.
    other: "{count} føretak er inviterte."
  to_invite:
    one: Eitt godkjent føretak med desse fagområda er ikkje invitert enno.
    other: "{count} godkjende føretak med desse fagområda er ikkje inviterte enno."
  all_invited: Alle godkjende føretak med desse fagområda er inviterte, påmelde eller har takka nei til invitasjonar.
  invite: Send invitasjon på e-post
  new: Ny fagdag
  change: Endre fagdagen
  drafts: Ikkje publisert enno
  none: Ingen fagdagar enno.
  publish: Publiser og opne for påmelding
  name: Tittel
  about: Kva handlar han om?
  about_help: Nokre få setningar. Programmet skriv du under.
  day: Dato
  venue_help: Rom eller bygg, slik folk kjenner det.
  address: Adresse
  slot: Pulje {number}
  another_slot: Del dagen i endå ei pulje
  capacity: Tal på plassar
  professions: For kven?
  professions_help: Berre føretak med desse fagområda kan melde seg på. Vel ingen om ho er for alle.
  programme: Program
  programme_help: "Éi linje for kvart innslag, med semikolon mellom: 08:30; Slik søkjer de; Namn på den som held det"
  taken: "{taken} av {capacity} plassar er tekne"
  waiting:
    one: Éin person ventar
    other: "{count} personar ventar"
  call_off: Avlys fagdagen
  call_off_words: Alle påmelde får beskjed. Du kan ikkje angre.
  why: Kvifor?
attendance:
  title: Oppmøte
  here: "{came} av {expected} er her"
  firm_here:
    one: Éin er her
    other: "{count} er her"
  how_many: Tal på personar frå {firm}
  count: Registrer
  walk_ins: Kom utan påmelding
feedback:
  title: Kva syntest du om fagdagen?
  useful: Var han nyttig for deg?
  score:
    "5": Svært nyttig
    "4": Nyttig
    "3": Ganske nyttig
    "2": Litt nyttig
    "1": Ikkje nyttig
  text: Kva var bra, og kva kan bli betre?
  text_help: Spør gjerne òg. Vi svarer på e-post.
  send: Send
  given: Takk for tilbakemeldinga. Du kan endre ho her.
remarks:
  title: Innspel
  lead: Spørsmål frå påmeldingane og tilbakemeldingar. Svar på dei, eller ta dei av lista.
  none: Ingen innspel enno.
  waits: Ventar på svar
  answered: Svara på av {name}
  closed: Lukka av {name}
  asked: Spurde ved påmeldinga
  useful:
    one: Eitt svar, {average} av 5 i snitt
    other: "{count} svar, {average} av 5 i snitt"
  answer: Svar
  answer_help: Går på e-post til den som skreiv det.
  public: Vis òg på sida
  public_yes: Vis spørsmålet og svaret på sida til fagdagen, utan kven som spurde
  send: Send svaret
  close: Lukk utan svar
refusal:
  InvitationLinkUnknown: Lenkja er ikkje frå ein invitasjon vi har sendt.
  SeminarNotHeld: Det kan gjerast når fagdagen er halden, for dei som var med.
  RemarkNotFound: Nokon har alt svara på dette, eller det er borte.
  SeminarNotFound: Vi finn ikkje fagdagen.
  SeminarOver: Fagdagen er alt halden eller avlyst.
  SlotInUse: Nokon er påmelde til den delen du vil fjerne.
  ApprovedFirmsOnly: Føretaket må vere godkjent før de kan melde dykk på.
  SlotForOthers: Denne delen er for andre fagområde enn dykkar.
  SignUpClosed: Påmeldinga er stengd.
  SlotFull: Det er ikkje plass til så mange. De held på plassane de har.
refusal_detail:
  SlotInUse: Det gjeld pulje {slot}.
  SignUpClosed: Er de påmelde, kan de melde avbod eller kome færre heilt til det byrjar.
  SlotFull: "Ledige plassar: {free}."
field:
  after_the_day: Vel ein dag som ikkje er etter fagdagen.
sent_message:
  seminar_invitation_again: Påminning om invitasjon til fagdag
  seminar_answer: Svar på innspel til fagdag
  seminar_reminder: Påminning om fagdag
  seminar_moved: Ny tid eller ny stad for fagdag
  seminar_moved_up: Plass på fagdag etter venteliste
  seminar_sign_up_changed: Påmelding til fagdag endra
trail:
  kind:
    seminar: Fagdag
  did:
    seminar_written: Fagdag skriven
    seminar_published: Fagdag publisert
    seminar_discarded: Utkast til fagdag forkasta
    seminar_called_off: Fagdag avlyst
    seminar_signed_up: Påmelding til fagdag
    seminar_sign_up_withdrawn: Avbod til fagdag
    seminar_invitation: Invitasjon til fagdag
    seminar_mail_chosen: Invitasjonar til fagdagar valde
    seminar_attendance_counted: Oppmøte på fagdag registrert
    seminar_thanks: Takk for fagdag send
    seminar_thanks_corrected: Takk for fagdag retta
    seminar_feedback_given: Tilbakemelding på fagdag
    seminar_remark_settled: Innspel til fagdag følgt opp
