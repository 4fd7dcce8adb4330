requests:
  title: Forespørsler
  none: Ingen forespørsler den siste måneden. Mer tid ber dere om på saken.
  kind:
    letter: Mer tid til å svare
    permit: Mer tid til å starte
    work: Mer tid til å bli ferdig
    takeover: Overta saken
  state:
    waiting: Venter på svar
    granted: Innvilget
    refused: Avslått
    withdrawn: Trukket
    expired: Gikk ut uten svar
    obsolete: Ikke lenger aktuell
  move:
    letter: 'Svarfrist: fra {old} til {new}.'
    permit: 'Frist for oppstart: fra {old} til {new}.'
    work: "Frist for å melde ferdig: fra {old} til {new}."
  deadline:
    letter: Svarfristen er {day}.
    permit: Arbeidet må starte innen {day}.
    work: "Frist for å melde ferdig: {day}."
  on_hold:
    letter: Vi avslutter ikke saken mens forespørselen venter på svar.
    permit: Tillatelsen faller ikke bort mens forespørselen venter på svar.
    work: Vi purrer ikke mens forespørselen venter på svar.
  ask_time: Be om mer tid
  until: Ny frist
  latest: Senest {day}.
  why_time: Hvorfor trenger dere mer tid?
  no_time_limit: Dere kan ikke be om mer tid nå. Saken har ingen slik frist, den tilhører et annet foretak, eller dere har allerede bedt om det.
  send: Send forespørselen
  withdraw: Trekk forespørselen
  ask_takeover: Be om å overta en sak
  takeover_lead: Foretaket som har saken, får spørsmålet og har 14 dager på å svare. Dere ser ikke saken før de har samtykket.
  number_help: Står i brevene i saken, for eksempel VA-2026-000123.
  proof: Adresse, gnr/bnr eller kundens navn
  proof_help: Én av dem, slik det står i saken. For eksempel Storgata 1 eller 164/123.
  why_takeover: Hvorfor skal dere overta?
  why_takeover_help: Det andre foretaket og saksbehandleren ser det dere skriver.
  takeover_by: '{firm} ber om å overta saken.'
  expires: går ut {day}
  answer: Svar på forespørselen
  consent_means: Samtykker dere, overtar {firm} arbeidet og får se opplysningene i saken med en gang. Dere kan ikke angre.
  comment: Beskjed til det andre foretaket
  consent: Ja, de kan overta
  decline: Nei, vi beholder saken
  firm_answers: '{firm} svarer på dette i portalen.'
  staff_title: Ber om mer tid
  staff_none: Ingen foretak venter på svar om mer tid.
  staff_reason: Begrunnelse (må fylles ut ved avslag)
  grant: Innvilg
  refuse: Avslå
reason:
  time_requested: Søkeren har bedt om mer tid. Svar på det først.
field:
  not_after_deadline: Velg en dag etter fristen som gjelder nå.
  letter_extension_too_long: Fristen kan flyttes høyst tolv uker om gangen.
  permit_extension_too_long: Fristen kan flyttes høyst ett år om gangen.
  work_extension_too_long: Velg en dag høyst ett år fram i tid.
  why_refused: Skriv hvorfor søkeren ikke får mer tid.
refusal:
  FirmRequestNotFound: Vi finner ikke forespørselen.
  FirmRequestSettled: Forespørselen er besvart, trukket eller ikke lenger aktuell.
  AlreadyRequested: Dere har allerede bedt om dette.
  NoMatchingCase: Ingen åpen sak passer med det dere skrev.
  TooManyTakeovers: Foretaket har prøvd for mange ganger det siste døgnet.
refusal_detail:
  AlreadyRequested: Forespørselen venter på svar, eller er avslått.
  NoMatchingCase: Sjekk både saksnummeret og adressen eller navnet mot et brev i saken.
  TooManyTakeovers: Prøv igjen om {wait}.
timeline:
  time_requested: Søkeren ba om mer tid
  time_granted: Mer tid er innvilget
  time_refused: Mer tid er avslått
  time_withdrawn: Forespørselen om mer tid er trukket
  time_expired: Forespørselen om mer tid gikk ut
  takeover_requested: Et annet foretak ba om å overta
  takeover_granted: Foretaket samtykket i overtakelse
  takeover_refused: Foretaket sa nei til overtakelse
  takeover_withdrawn: Forespørselen om å overta er trukket
  takeover_expired: Forespørselen om å overta gikk ut
trail:
  did:
    time_requested: Bedt om mer tid
    time_request_settled: Forespørsel om mer tid avsluttet
    takeover_requested: Bedt om å overta saken
    takeover_settled: Forespørsel om å overta avsluttet
audit:
  fact:
    time_limit: Gjelder
    settled: Utfall
  value:
    time_limit:
      letter: Svarfrist
      permit: Frist for oppstart
      work: Frist for å melde ferdig
    settled:
      granted: Innvilget
      refused: Avslått
      withdrawn: Trukket
      expired: Gikk ut uten svar
      obsolete: Ikke lenger aktuell
sent_message:
  time_request_answered: Svar om mer tid
  time_request_ended: Forespørsel om mer tid avsluttet
  takeover_ended: Forespørsel om å overta avsluttet
  takeover_agreed: Foretakene er enige om overtakelse
