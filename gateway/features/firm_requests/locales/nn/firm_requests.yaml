requests:
  title: Førespurnader
  none: Ingen førespurnader den siste månaden. Meir tid ber de om på saka.
  kind:
    letter: Meir tid til å svare
    permit: Meir tid til å starte
    work: Meir tid til å bli ferdig
    takeover: Ta over saka
  state:
    waiting: Ventar på svar
    granted: Innvilga
    refused: Avslått
    withdrawn: Trekt
    expired: Gjekk ut utan svar
    obsolete: Ikkje lenger aktuell
  move:
    letter: 'Svarfrist: frå {old} til {new}.'
    permit: 'Frist for oppstart: frå {old} til {new}.'
    work: "Frist for å melde ferdig: frå {old} til {new}."
  deadline:
    letter: Svarfristen er {day}.
    permit: Arbeidet må starte innan {day}.
    work: "Frist for å melde ferdig: {day}."
  on_hold:
    letter: Vi avsluttar ikkje saka medan førespurnaden ventar på svar.
    permit: Løyvet fell ikkje bort medan førespurnaden ventar på svar.
    work: Vi purrar ikkje medan førespurnaden ventar på svar.
  ask_time: Be om meir tid
  until: Ny frist
  latest: Seinast {day}.
  why_time: Kvifor treng de meir tid?
  no_time_limit: De kan ikkje be om meir tid no. Saka har ingen slik frist, ho høyrer til eit anna føretak, eller de har alt bede om det.
  send: Send førespurnaden
  withdraw: Trekk førespurnaden
  ask_takeover: Be om å ta over ei sak
  takeover_lead: Føretaket som har saka, får spørsmålet og har 14 dagar på å svare. De ser ikkje saka før dei har samtykt.
  number_help: Står i breva i saka, til dømes VA-2026-000123.
  proof: Adresse, gnr/bnr eller namnet på kunden
  proof_help: Eitt av dei, slik det står i saka. Til dømes Storgata 1 eller 164/123.
  why_takeover: Kvifor skal de ta over?
  why_takeover_help: Det andre føretaket og saksbehandlaren ser det de skriv.
  takeover_by: '{firm} ber om å ta over saka.'
  expires: går ut {day}
  answer: Svar på førespurnaden
  consent_means: Samtykkjer de, tek {firm} over arbeidet og får sjå opplysningane i saka med ein gong. De kan ikkje angre.
  comment: Beskjed til det andre føretaket
  consent: Ja, dei kan ta over
  decline: Nei, vi held på saka
  firm_answers: '{firm} svarar på dette i portalen.'
  staff_title: Ber om meir tid
  staff_none: Ingen føretak ventar på svar om meir tid.
  staff_reason: Grunngjeving (må fyllast ut ved avslag)
  grant: Innvilg
  refuse: Avslå
reason:
  time_requested: Søkjaren har bede om meir tid. Svar på det først.
field:
  not_after_deadline: Vel ein dag etter fristen som gjeld no.
  letter_extension_too_long: Fristen kan flyttast høgst tolv veker om gongen.
  permit_extension_too_long: Fristen kan flyttast høgst eitt år om gongen.
  work_extension_too_long: Vel ein dag høgst eitt år fram i tid.
  why_refused: Skriv kvifor søkjaren ikkje får meir tid.
refusal:
  FirmRequestNotFound: Vi finn ikkje førespurnaden.
  FirmRequestSettled: Førespurnaden er svara på, trekt eller ikkje lenger aktuell.
  AlreadyRequested: De har alt bede om dette.
  NoMatchingCase: Inga open sak passar med det de skreiv.
  TooManyTakeovers: Føretaket har prøvd for mange gonger det siste døgnet.
refusal_detail:
  AlreadyRequested: Førespurnaden ventar på svar, eller er avslått.
  NoMatchingCase: Sjekk både saksnummeret og adressa eller namnet mot eit brev i saka.
  TooManyTakeovers: Prøv igjen om {wait}.
timeline:
  time_requested: Søkjaren bad om meir tid
  time_granted: Meir tid er innvilga
  time_refused: Meir tid er avslått
  time_withdrawn: Førespurnaden om meir tid er trekt
  time_expired: Førespurnaden om meir tid gjekk ut
  takeover_requested: Eit anna føretak bad om å ta over
  takeover_granted: Føretaket samtykte i overtaking
  takeover_refused: Føretaket sa nei til overtaking
  takeover_withdrawn: Førespurnaden om å ta over er trekt
  takeover_expired: Førespurnaden om å ta over gjekk ut
trail:
  did:
    time_requested: Bede om meir tid
    time_request_settled: Førespurnad om meir tid avslutta
    takeover_requested: Bede om å ta over saka
    takeover_settled: Førespurnad om å ta over avslutta
audit:
  fact:
    time_limit: Gjeld
    settled: Utfall
  value:
    time_limit:
      letter: Svarfrist
      permit: Frist for oppstart
      work: Frist for å melde ferdig
    settled:
      granted: Innvilga
      refused: Avslått
      withdrawn: Trekt
      expired: Gjekk ut utan svar
      obsolete: Ikkje lenger aktuell
sent_message:
  time_request_answered: Svar om meir tid
  time_request_ended: Førespurnad om meir tid avslutta
  takeover_ended: Førespurnad om å ta over avslutta
  takeover_agreed: Føretaka er samde om overtaking
