smtp:
  title: Utgåande e-post (SMTP)
  not_an_address: MAIL_FROM er ikkje ei brukande adresse. Skriv henne som namn@domene, utan æ, ø og å.
  not_reached: '{server} svarar ikkje. Kontroller SMTP_HOST, SMTP_PORT, SMTP_TLS og brannmuren.'
  no_encryption: Sambandet til {server} lét seg ikkje kryptere. Kontroller SMTP_PORT og SMTP_TLS. Port 587 bruker STARTTLS, og port 465 implisitt TLS.
  no_login_method: '{server} tilbyr ikkje innloggingsmåten som innstillingane vel. Kontroller {setting}. OAuth blir brukt når SMTP_PASSWORD er tom, og inga innlogging når SMTP_USER er tom.'
  refused_smtp_host: '{server} avviser sambandet ({reply}). Rett SMTP_HOST, eller la tenaren sleppe inn denne maskina.'
  refused_smtp_password: Innlogginga vart avvist ({reply}). Rett SMTP_USER og SMTP_PASSWORD. Bruk MAIL_OAUTH for Microsoft 365.
  refused_mail_oauth: Innlogginga vart avvist ({reply}). Set MAIL_OAUTH, og la SMTP_PASSWORD vere tom. Appen treng SMTP.SendAsApp og tilgang til postkassa SMTP_USER, som må tillate SMTP AUTH.
  refused_smtp_user: Tenaren tek ikkje imot e-post frå denne kontoen ({reply}). Set SMTP_USER til ein konto som får sende og har kvote att.
  refused_mail_from: Kontoen får ikkje sende som MAIL_FROM ({reply}). Rett MAIL_FROM, eller gi SMTP_USER den retten.
  refused_for_now: '{server} melder ein mellombels feil ({reply}). Prøv igjen, og kontroller tenaren i SMTP_HOST dersom feilen varer.'
  no_mailbox: Tenaren tek ikkje imot e-post til MAIL_FROM ({reply}), så returar går tapt. Opprett postkassa.
  send_as_unknown: MAIL_FROM er ikkje lik SMTP_USER. Då krev Exchange Online retten Send som, og han kan ikkje kontrollerast utan å sende. Gjer dei to like, eller stadfest retten.
imap:
  title: Innkomande e-post (IMAP)
  not_set: Inga postkasse blir lesen, så returar og svar blir ikkje fanga opp. Set INBOX.
  not_reached: '{server} svarar ikkje. Kontroller host og port i INBOX, og brannmuren.'
  no_encryption: Sambandet til {server} lét seg ikkje kryptere. Bruk port 993 i INBOX, eller port 143 med "encrypted" false for STARTTLS.
  login_refused: Innlogginga vart avvist. Rett user og password i INBOX. For Microsoft 365 fjernar du passordet og set MAIL_OAUTH.
  mailbox_not_opened: Innboksen lét seg ikkje opne. Kontroller at brukaren i INBOX har ei postkasse der IMAP er slått på.
  refused_mail_oauth: Tokenet opnar ikkje postkassa. Appen i MAIL_OAUTH treng IMAP.AccessAsApp og full tilgang til postkassa til brukaren i INBOX.
  set_aside: 'Flagga e-postar i INBOX som ikkje lét seg behandle: {number}. Sjå MailSetAside i driftshandboka.'
common:
  mail_certificate_not_trusted: Sertifikatet til {server} er ikkje klarert. Har det ein privat utferdar, legg du sertifikatet til utferdaren i MAIL_CA.
  mail_certificate_for_another_name: Sertifikatet til {server} gjeld eit anna namn. Bruk eit namn frå sertifikatet i {setting}.
  mail_certificate_expired: Sertifikatet til {server} ({setting}) har gått ut. Forny det, eller still klokka på denne maskina.
  mail_certificate_unreadable: MAIL_CA er ikkje eit sertifikat. Skriv PEM-teksten på éi linje, med \n for linjeskift.
  mail_secret_expired: Klientløyndomen har gått ut. Lag ein ny, og legg verdien i MAIL_OAUTH.
  mail_token_refused: Det vart ikkje utferda noko token ({reply}). Kontroller token_url, client_id og client_secret i MAIL_OAUTH. Bruk verdien til løyndomen, ikkje ID-en.
  mail_token_not_reached: '{server} gir ikkje noko brukande svar. Kontroller token_url i MAIL_OAUTH, og brannmuren.'
