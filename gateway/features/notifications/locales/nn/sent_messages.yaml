sent_message:
  news_wanted: Lenkje for å stadfeste nyhende på e-post
  public_notice_alert: Driftsmelding til innbyggjar
  public_notice_code: Kode for å stadfeste varsel om vatnet
  public_notice_link: Lenkje for å stadfeste varsel om vatnet
  news_post: Nyhende
  digest: Samla e-post om saker
  reply_unread: Svar på ein e-post ikkje lese
  public_notice: Driftsmelding
  case_given_away: Sak flytt til eit anna føretak
  case_taken_over: Sak overteken
  case_arrived: Ny sak, til tilsette
  firm_waiting: Nytt føretak, til tilsette
  caseworker_chosen: Ny sak til behandling
  cases_given: Fleire saker til handsaming
  cases_taken: Saker flytta til ein kollega
  caseworker_replaced: Saka har fått ein annan saksbehandlar
  enrolment_code: Kode for å registrere mobil
  enrolment_link: Lenkje for å registrere mobil
  firm_address_link: Lenkje for å stadfeste e-posten til føretaket
  firm_confirmation_link: Lenkje for å stadfeste opplysningane om føretaket
  firm_invitation: Invitasjon til eit føretak
  firm_name_approved: Nytt namn på føretak godkjent
  firm_name_refused: Nytt namn på føretak avvist
  firm_professions_approved: Nye fagområde godkjende
  firm_professions_refused: Nye fagområde avviste
  freeze_announced: Varsel om nedetid
  freeze_cancelled: Nedetid avlyst
  freeze_moved: Nedetid endra
  inactivity_warning: Varsel om ubrukt konto
  inactivity_lock: Ubrukt konto er sperra
  incident_not_taken_over: Kollega tok ikkje over
  incident_taken_over: Hending teken over
  incident_handed_on: Be ein kollega ta over ei hending
  notice_waits: Driftsmelding som må frigivast
  shift_rotation_changed: Turnus endra
  shift_given: Vakt fått av ein annan
  shift_taken: Vakt gitt til ein annan
  shift_unmanned: Vakt som må få ein annan
  fallback_phone_removed: Reservetelefon teken ut
  sms_blocked: Sperra vakttelefon
  mail_set_aside: Varsel om e-post som må lesast
  mail_paused: Varsel om at e-post står på vent
  notice_still_waits: Påminning om driftsmelding som må frigivast
  swap_accepted: Vaktbyte godteke
  swap_declined: Vaktbyte avslått
  incident_page: Akuttvarsel til vakta
  incidents_gathered: Samlevarsel til vakta
  interim_answer: Førebels svar
  invitation_code: Kode til ein invitert
  lapse_warning: Varsel om at godkjenning fell bort
  decision_reminder: Nytt varsel om uopna vedtak
  letter_overdue: Varsel om at sak kan avsluttast
  letter_reminder: Påminning om mangelbrev
  login_code: Innloggingskode
  messages_for_caseworker: Ulesne beskjedar, til saksbehandlar
  messages_for_firm: Ulesne beskjedar, til føretak
  mobile_code: Kode for nytt mobilnummer
  new_application_elsewhere: Ny søknad må sendast av eit anna føretak
  new_application_to_begin: Ny søknad ventar som utkast
  password_reset_link: Lenkje for nytt passord
  qualification_refused: Kompetanse ikkje godteken
  qualification_verified: Kompetanse stadfesta
  registration_code: Kode for å registrere føretak
  registration_link: Lenkje for å registrere føretak
  report_received: Statuslenkje til den som melde ei akutt hending
  report_taken: Svar til den som melde ei akutt hending
  staff_invitation: Invitasjon til ein tilsett
  step_up_code: Kode for å stadfeste på nytt
  text_answer: Svar på ein SMS frå vakta
  test_alarm: Vekentleg prøve av vaktvarslinga
  test_alarm_untaken: Ingen tok prøva av vaktvarslinga
  report_closed: Melding til meldaren om at hendinga er avslutta
account_fault:
  title:
    email: E-post står på vent
    sms: SMS står på vent
    call: Oppringing verkar ikkje
    inbox: Portalen får ikkje lese postkassa si
    sender: Mottakarar avviser e-post frå portalen
  effect:
    email: E-postane blir sende av seg sjølve når feilen er retta. Lenkjer som går ut i mellomtida, må bestillast på nytt.
    sms: Ingen får kodar på SMS, og vakta får kanskje ikkje SMS om hendingar. Andre meldingar blir sende av seg sjølve når feilen er retta.
    call: Vakta blir kanskje ikkje ringd opp. Be vakta følgje med på hendingane i portalen.
    inbox: Svar på e-post blir liggjande i postkassa, og kjem inn på sakene når feilen er retta.
    sender: Feilen ligg hos avsendaren, ikkje i adressene til mottakarane. Portalen prøver igjen i opptil tre døgn.
  waiting: "Meldingar som ventar: {number}."
  cause: "Feilen oppstod {when}. Årsak: {problem}."
  advice: Be IT-drift kontrollere innstillinga {setting}.
delivery_problem:
  too_late: Rakk ikkje fram i tide
  cannot_be_made: Meldinga lét seg ikkje lage
  not_reached: Mottakstenesta svara ikkje
  answer_lost: Send, men svaret gjekk tapt
  no_answer: Ingen tok imot etter alle forsøk
  sending_broke: Utsendinga stansa undervegs
  not_delivered: Vart ikkje levert
  not_an_address: Adressa kan ikkje brukast
  smtp: E-posttenaren svara {code}
  oauth: Innloggingstenesta svara {code}
  secret_expired: Klientløyndomen har gått ut
  login_refused: Innlogginga vart avvist
  no_login_method: E-posttenaren tilbyr ikkje denne måten å logge inn på
  mailbox_not_opened: Innboksen lét seg ikkje opne
  no_encryption: Sambandet lét seg ikkje kryptere
  certificate_not_trusted: Sertifikatet til tenaren har ein ukjend utferdar
  certificate_for_another_name: Sertifikatet til tenaren gjeld eit anna namn
  certificate_expired: Sertifikatet til tenaren har gått ut
  certificate_unreadable: Sertifikatet i innstillinga lèt seg ikkje lese
  blocked: Mottakaren har sperra SMS frå oss med STOP, og må svare START til same nummer
  twilio: SMS-leverandøren svara {code}
  vonage: SMS-leverandøren svara {code}
  sveve: SMS-leverandøren svara {code}
  provider: SMS-leverandøren melde {code}
  the_process_died_while_trying: Prosessen stansa under forsøket
