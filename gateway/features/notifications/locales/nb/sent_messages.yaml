sent_message:
  news_wanted: Lenke for å bekrefte nyheter på e-post
  public_notice_alert: Driftsmelding til innbygger
  public_notice_code: Kode for å bekrefte varsel om vannet
  public_notice_link: Lenke for å bekrefte varsel om vannet
  news_post: Nyhet
  digest: Samlet e-post om saker
  reply_unread: Svar på en e-post ikke lest
  public_notice: Driftsmelding
  case_given_away: Sak flyttet til et annet foretak
  case_taken_over: Sak overtatt
  case_arrived: Ny sak, til ansatte
  firm_waiting: Nytt foretak, til ansatte
  caseworker_chosen: Ny sak til behandling
  cases_given: Flere saker til behandling
  cases_taken: Saker flyttet til en kollega
  caseworker_replaced: Saken har fått en annen saksbehandler
  enrolment_code: Kode for å registrere mobil
  enrolment_link: Lenke for å registrere mobil
  firm_address_link: Lenke for å bekrefte foretakets e-post
  firm_confirmation_link: Lenke for å bekrefte foretakets opplysninger
  firm_invitation: Invitasjon til et foretak
  firm_name_approved: Nytt navn på foretak godkjent
  firm_name_refused: Nytt navn på foretak avvist
  firm_professions_approved: Nye fagområder godkjent
  firm_professions_refused: Nye fagområder avvist
  freeze_announced: Varsel om nedetid
  freeze_cancelled: Nedetid avlyst
  freeze_moved: Nedetid endret
  inactivity_warning: Varsel om ubrukt konto
  inactivity_lock: Ubrukt konto er sperret
  incident_not_taken_over: Kollega tok ikke over
  incident_taken_over: Hendelse tatt over
  incident_handed_on: Be en kollega ta over en hendelse
  notice_waits: Driftsmelding som må frigis
  shift_rotation_changed: Turnus endret
  shift_given: Vakt fått av en annen
  shift_taken: Vakt gitt til en annen
  shift_unmanned: Vakt som må få en annen
  fallback_phone_removed: Reservetelefon tatt ut
  sms_blocked: Sperret vakttelefon
  mail_set_aside: Varsel om e-post som må leses
  mail_paused: Varsel om at e-post står på vent
  notice_still_waits: Påminning om driftsmelding som må frigis
  swap_accepted: Vaktbytte godtatt
  swap_declined: Vaktbytte avslått
  incident_page: Akuttvarsel til vakten
  incidents_gathered: Samlevarsel til vakten
  interim_answer: Foreløpig svar
  invitation_code: Kode til en invitert
  lapse_warning: Varsel om at godkjenning faller bort
  decision_reminder: Nytt varsel om uåpnet vedtak
  letter_overdue: Varsel om at sak kan avsluttes
  letter_reminder: Påminning om mangelbrev
  login_code: Innloggingskode
  messages_for_caseworker: Uleste beskjeder, til saksbehandler
  messages_for_firm: Uleste beskjeder, til foretak
  mobile_code: Kode for nytt mobilnummer
  new_application_elsewhere: Ny søknad må sendes av et annet foretak
  new_application_to_begin: Ny søknad venter som utkast
  password_reset_link: Lenke for nytt passord
  qualification_refused: Kompetanse ikke godtatt
  qualification_verified: Kompetanse bekreftet
  registration_code: Kode for å registrere foretak
  registration_link: Lenke for å registrere foretak
  report_received: Statuslenke til den som meldte en akutt hendelse
  report_taken: Svar til den som meldte en akutt hendelse
  staff_invitation: Invitasjon til en ansatt
  step_up_code: Kode for å bekrefte på nytt
  text_answer: Svar på en SMS fra vakten
  test_alarm: Ukentlig prøve av vaktvarslingen
  test_alarm_untaken: Ingen tok prøven av vaktvarslingen
  report_closed: Beskjed til melderen om at hendelsen er avsluttet
account_fault:
  title:
    email: E-post står på vent
    sms: SMS står på vent
    call: Oppringing virker ikke
    inbox: Portalen får ikke lest postkassen sin
    sender: Mottakere avviser e-post fra portalen
  effect:
    email: E-postene sendes av seg selv når feilen er rettet. Lenker som går ut i mellomtiden, må bestilles på nytt.
    sms: Ingen får koder på SMS, og vakten får kanskje ikke SMS om hendelser. Andre meldinger sendes av seg selv når feilen er rettet.
    call: Vakten blir kanskje ikke ringt opp. Be vakten følge med på hendelsene i portalen.
    inbox: Svar på e-post blir liggende i postkassen, og kommer inn på sakene når feilen er rettet.
    sender: Feilen ligger hos avsenderen, ikke i mottakernes adresser. Portalen prøver igjen i opptil tre døgn.
  waiting: "Meldinger som venter: {number}."
  cause: "Feilen oppsto {when}. Årsak: {problem}."
  advice: Be IT-drift kontrollere innstillingen {setting}.
delivery_problem:
  too_late: Rakk ikke frem i tide
  cannot_be_made: Meldingen lot seg ikke lage
  not_reached: Mottakstjenesten svarte ikke
  answer_lost: Sendt, men svaret gikk tapt
  no_answer: Ingen tok imot etter alle forsøk
  sending_broke: Utsendingen stanset underveis
  not_delivered: Ble ikke levert
  not_an_address: Adressen kan ikke brukes
  smtp: E-posttjeneren svarte {code}
  oauth: Innloggingstjenesten svarte {code}
  secret_expired: Klienthemmeligheten er utløpt
  login_refused: Innloggingen ble avvist
  no_login_method: E-posttjeneren tilbyr ikke denne måten å logge inn på
  mailbox_not_opened: Innboksen lot seg ikke åpne
  no_encryption: Forbindelsen lot seg ikke kryptere
  certificate_not_trusted: Tjenerens sertifikat har en ukjent utsteder
  certificate_for_another_name: Tjenerens sertifikat gjelder et annet navn
  certificate_expired: Tjenerens sertifikat er utløpt
  certificate_unreadable: Sertifikatet i innstillingen lar seg ikke lese
  blocked: Mottakeren har sperret SMS fra oss med STOP, og må svare START til samme nummer
  twilio: SMS-leverandøren svarte {code}
  vonage: SMS-leverandøren svarte {code}
  sveve: SMS-leverandøren svarte {code}
  provider: SMS-leverandøren meldte {code}
  the_process_died_while_trying: Prosessen stanset under forsøket
