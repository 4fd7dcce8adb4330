twilio:
  title: Twilio
  rejected: Twilio avviser kontoen ({error}). Rett TWILIO_ACCOUNT_SID og TWILIO_AUTH_TOKEN, og sjekk at kontoen er aktiv.
  no_answer: Twilio gir ikkje brukande svar ({error}). Sjekk at brannmuren tillèt api.twilio.com og voice.twilio.com.
  inactive: Kontoen i TWILIO_ACCOUNT_SID har status {status}. Betal eller opne han att i konsollen til Twilio.
  trial: Kontoen i TWILIO_ACCOUNT_SID er ein prøvekonto, som berre når stadfesta nummer. Oppgrader han.
  low_balance: Saldoen er {sum}. Fyll på, og slå på automatisk påfyll.
  no_calls_to_norway: Kontoen får ikkje ringje til Noreg. Slå på Norway under Voice, Settings, Geo permissions.
  not_our_number: Kontoen har ikkje nummeret {number}. Set TWILIO_FROM til eit av nummera på kontoen, med + og landkode.
  no_voice: "{number} kan ikkje ringje. Set TWILIO_FROM til eit nummer med både Voice og SMS."
  no_sms: "{number} kan ikkje sende SMS. Set TWILIO_FROM til eit nummer med både Voice og SMS."
  overridden: "{number} er kopla til ein TwiML-app eller SIP-trunk, så webhookane blir ikkje brukte. Set opp nummeret med webhookar."
  wrong_webhook: Set «{field}» for {number} til {url} med HTTP POST.
  no_retries: Twilio prøver ikkje «{field}» for {number} på nytt etter ein feil. Set adressa til {url}
  no_duty_number: Ingen Twilio-nummer set innringjarar over til vakta. Skal eit nummer gjere det, set «A call comes in» til {url} følgt av koden til verksemda.
  wrong_fallback: Set «Primary handler fails» for {number} til {url} følgt av namnet på fila {utility}-….xml i /data/lifeline/fallback, med HTTP GET. Namnet blir endra med TWILIO_AUTH_TOKEN.
  copied_fallback: Reserveadressa til {number} ligg ikkje under {url}. Den andre serveren treng ein fersk kopi av heile mappa, og regelen for DialBridged i telefonrettleiinga.
  not_configured: Twilio er ikkje i bruk.
vonage:
  title: Vonage
  not_configured: Det finst ingen reserveleverandør for telefoni. Set VONAGE for å leggje til ein.
  rejected: Vonage avviser applikasjonen ({error}). Rett application_id og private_key i VONAGE, og sjekk at han har Voice slått på.
  no_answer: Vonage gir ikkje brukande svar ({error}). Sjekk url i VONAGE og brannmuren.
  no_signature_secret: Utan signature_secret i VONAGE avviser portalen alle webhookar frå Vonage. Kopier han frå API-innstillingane hos Vonage.
  bad_number: «{number}» er ikkje eit telefonnummer med landkode og utan mellomrom. Rett number i VONAGE.
test_sms:
  title: Prøve-SMS
  arrived: "{provider} leverte SMS-en."
  accepted: "{provider} tok imot SMS-en. Sjekk at han kom fram."
  unconfirmed: "{provider} tok imot SMS-en, men har ikkje stadfesta levering. Sjekk telefonen og loggen hos leverandøren."
  account: "{provider} avviser kontoen ({error}). Sjekk {setting}, saldoen og Geo permissions for SMS."
  failed: SMS-en via {provider} kom ikkje fram ({error}). Sjekk nummeret, og slå opp koden hos leverandøren.
  no_provider: Ingen leverandør sender SMS.
test_call:
  title: Prøveanrop
  arrived: Anropet via {provider} fekk svar. Webhookane til portalen verkar om du kunne trykkje 1 og høyrde «Varslingen virker».
  accepted: "{provider} tok imot anropet. Sjekk at telefonen ringjer, og trykk 1."
  unconfirmed: "{provider} tok imot anropet, men har ikkje meldt om svar. Sjekk loggen hos leverandøren."
  account: "{provider} avviser kontoen ({error}). Sjekk {setting}, saldoen og Geo permissions for tale."
  failed: Anropet via {provider} fekk ikkje svar ({error}). Sjekk nummeret, og om operatøren sperrar nummeret vi ringjer frå.
  no_provider: Ingen leverandør kan ringje.
sveve:
  title: Sveve
  not_configured: Sveve er ikkje i bruk.
  rejected: Sveve avviser kontoen ({error}). Rett user og password i SVEVE, og sjekk saldoen.
  no_answer: Sveve gir ikkje brukande svar ({error}). Sjekk brannmuren.
  no_report_secret: Utan report_secret i SVEVE avviser portalen alle leveringsrapportar.
