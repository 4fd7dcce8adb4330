smtp:
  title: Utgående e-post (SMTP)
  not_an_address: MAIL_FROM er ikke en brukbar adresse. Skriv den som navn@domene, uten æ, ø og å.
  not_reached: '{server} svarer ikke. Kontroller SMTP_HOST, SMTP_PORT, SMTP_TLS og brannmuren.'
  no_encryption: Forbindelsen til {server} lot seg ikke kryptere. Kontroller SMTP_PORT og SMTP_TLS. Port 587 bruker STARTTLS, og port 465 implisitt TLS.
  no_login_method: '{server} tilbyr ikke innloggingsmåten som innstillingene velger. Kontroller {setting}. OAuth brukes når SMTP_PASSWORD er tom, og ingen innlogging når SMTP_USER er tom.'
  refused_smtp_host: '{server} avviser forbindelsen ({reply}). Rett SMTP_HOST, eller la tjeneren slippe inn denne maskinen.'
  refused_smtp_password: Innloggingen ble avvist ({reply}). Rett SMTP_USER og SMTP_PASSWORD. Bruk MAIL_OAUTH for Microsoft 365.
  refused_mail_oauth: Innloggingen ble avvist ({reply}). Sett MAIL_OAUTH, og la SMTP_PASSWORD være tom. Appen trenger SMTP.SendAsApp og tilgang til postkassen SMTP_USER, som må tillate SMTP AUTH.
  refused_smtp_user: Tjeneren tar ikke imot e-post fra denne kontoen ({reply}). Sett SMTP_USER til en konto som får sende og har kvote igjen.
  refused_mail_from: Kontoen får ikke sende som MAIL_FROM ({reply}). Rett MAIL_FROM, eller gi SMTP_USER den retten.
  refused_for_now: '{server} melder en midlertidig feil ({reply}). Prøv igjen, og kontroller tjeneren i SMTP_HOST hvis feilen varer.'
  no_mailbox: Tjeneren tar ikke imot e-post til MAIL_FROM ({reply}), så returer går tapt. Opprett postkassen.
  send_as_unknown: MAIL_FROM er ikke lik SMTP_USER. Da krever Exchange Online retten Send som, og den kan ikke kontrolleres uten å sende. Gjør de to like, eller bekreft retten.
imap:
  title: Innkommende e-post (IMAP)
  not_set: Ingen postkasse leses, så returer og svar blir ikke fanget opp. Sett INBOX.
  not_reached: '{server} svarer ikke. Kontroller host og port i INBOX, og brannmuren.'
  no_encryption: Forbindelsen til {server} lot seg ikke kryptere. Bruk port 993 i INBOX, eller port 143 med "encrypted" false for STARTTLS.
  login_refused: Innloggingen ble avvist. Rett user og password i INBOX. For Microsoft 365 fjerner du passordet og setter MAIL_OAUTH.
  mailbox_not_opened: Innboksen lot seg ikke åpne. Kontroller at brukeren i INBOX har en postkasse der IMAP er slått på.
  refused_mail_oauth: Tokenet åpner ikke postkassen. Appen i MAIL_OAUTH trenger IMAP.AccessAsApp og full tilgang til postkassen til brukeren i INBOX.
  set_aside: 'Flaggede e-poster i INBOX som ikke lot seg behandle: {number}. Se MailSetAside i driftshåndboken.'
common:
  mail_certificate_not_trusted: Sertifikatet til {server} er ikke klarert. Har det en privat utsteder, legger du utstederens sertifikat i MAIL_CA.
  mail_certificate_for_another_name: Sertifikatet til {server} gjelder et annet navn. Bruk et navn fra sertifikatet i {setting}.
  mail_certificate_expired: Sertifikatet til {server} ({setting}) er utløpt. Forny det, eller still klokken på denne maskinen.
  mail_certificate_unreadable: MAIL_CA er ikke et sertifikat. Skriv PEM-teksten på én linje, med \n for linjeskift.
  mail_secret_expired: Klienthemmeligheten er utløpt. Lag en ny, og legg verdien i MAIL_OAUTH.
  mail_token_refused: Det ble ikke utstedt noe token ({reply}). Kontroller token_url, client_id og client_secret i MAIL_OAUTH. Bruk hemmelighetens verdi, ikke ID-en.
  mail_token_not_reached: '{server} gir ikke noe brukbart svar. Kontroller token_url i MAIL_OAUTH, og brannmuren.'
