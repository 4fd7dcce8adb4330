twilio:
  title: Twilio
  rejected: Twilio avviser kontoen ({error}). Rett TWILIO_ACCOUNT_SID og TWILIO_AUTH_TOKEN, og sjekk at kontoen er aktiv.
  no_answer: Twilio gir ikke brukbart svar ({error}). Sjekk at brannmuren tillater api.twilio.com og voice.twilio.com.
  inactive: Kontoen i TWILIO_ACCOUNT_SID har status {status}. Betal eller åpne den igjen i Twilios konsoll.
  trial: Kontoen i TWILIO_ACCOUNT_SID er en prøvekonto, som bare når bekreftede numre. Oppgrader den.
  low_balance: Saldoen er {sum}. Fyll på, og slå på automatisk påfyll.
  no_calls_to_norway: Kontoen får ikke ringe til Norge. Slå på Norway under Voice, Settings, Geo permissions.
  not_our_number: Kontoen har ikke nummeret {number}. Sett TWILIO_FROM til et av kontoens numre, med + og landkode.
  no_voice: "{number} kan ikke ringe. Sett TWILIO_FROM til et nummer med både Voice og SMS."
  no_sms: "{number} kan ikke sende SMS. Sett TWILIO_FROM til et nummer med både Voice og SMS."
  overridden: "{number} er koblet til en TwiML-app eller SIP-trunk, så webhookene brukes ikke. Sett opp nummeret med webhooker."
  wrong_webhook: Sett «{field}» for {number} til {url} med HTTP POST.
  no_retries: Twilio prøver ikke «{field}» for {number} på nytt etter en feil. Sett adressen til {url}
  no_duty_number: Ingen Twilio-numre setter innringere over til vakten. Skal et nummer gjøre det, sett «A call comes in» til {url} fulgt av virksomhetens kode.
  wrong_fallback: Sett «Primary handler fails» for {number} til {url} fulgt av navnet på filen {utility}-….xml i /data/lifeline/fallback, med HTTP GET. Navnet endres med TWILIO_AUTH_TOKEN.
  copied_fallback: Reserveadressen til {number} ligger ikke under {url}. Den andre serveren trenger en fersk kopi av hele mappen, og regelen for DialBridged i telefonveiledningen.
  not_configured: Twilio er ikke i bruk.
vonage:
  title: Vonage
  not_configured: Det finnes ingen reserveleverandør for telefoni. Sett VONAGE for å legge til en.
  rejected: Vonage avviser applikasjonen ({error}). Rett application_id og private_key i VONAGE, og sjekk at den har Voice slått på.
  no_answer: Vonage gir ikke brukbart svar ({error}). Sjekk url i VONAGE og brannmuren.
  no_signature_secret: Uten signature_secret i VONAGE avviser portalen alle webhooker fra Vonage. Kopier den fra API-innstillingene hos Vonage.
  bad_number: «{number}» er ikke et telefonnummer med landkode og uten mellomrom. Rett number i VONAGE.
test_sms:
  title: Prøve-SMS
  arrived: "{provider} leverte SMS-en."
  accepted: "{provider} tok imot SMS-en. Sjekk at den kom fram."
  unconfirmed: "{provider} tok imot SMS-en, men har ikke bekreftet levering. Sjekk telefonen og leverandørens logg."
  account: "{provider} avviser kontoen ({error}). Sjekk {setting}, saldoen og Geo permissions for SMS."
  failed: SMS-en via {provider} kom ikke fram ({error}). Sjekk nummeret, og slå opp koden hos leverandøren.
  no_provider: Ingen leverandør sender SMS.
test_call:
  title: Prøveanrop
  arrived: Anropet via {provider} ble besvart. Portalens webhooker virker hvis du kunne trykke 1 og hørte «Varslingen virker».
  accepted: "{provider} tok imot anropet. Sjekk at telefonen ringer, og trykk 1."
  unconfirmed: "{provider} tok imot anropet, men har ikke meldt om svar. Sjekk leverandørens logg."
  account: "{provider} avviser kontoen ({error}). Sjekk {setting}, saldoen og Geo permissions for tale."
  failed: Anropet via {provider} ble ikke besvart ({error}). Sjekk nummeret, og om operatøren sperrer nummeret vi ringer fra.
  no_provider: Ingen leverandør kan ringe.
sveve:
  title: Sveve
  not_configured: Sveve er ikke i bruk.
  rejected: Sveve avviser kontoen ({error}). Rett user og password i SVEVE, og sjekk saldoen.
  no_answer: Sveve gir ikke brukbart svar ({error}). Sjekk brannmuren.
  no_report_secret: Uten report_secret i SVEVE avviser portalen alle leveringsrapporter.
