login:
  in: Logg inn
  out: Logg ut
  title:
    contractor: Logg inn i Entreprenørportalen
    operator: Logg inn i Operatørportalen
  ended: Du er logget ut. Det du har skrevet i utkast, er lagret.
  email: E-post
  password: Passord
  go_on: Gå videre
  code_follows: Etter passordet bekrefter du med en kode eller passnøkkel.
  with_passkey: Logg inn med passnøkkel
  no_passkey: Ingen passnøkkel ble brukt. Prøv igjen, eller logg inn med passord og lag en under Min side, Sikkerhet.
  sms_instead: Har du ikke passnøkkelen her?
  send_sms: Send kode på SMS
  new: Ny her?
  new_words: Sjekk om foretaket er registrert, eller registrer det.
  help: Hjelp til innlogging
  code: Kode
  code_title: Skriv inn koden
  code_sent: Vi har sendt en kode på SMS til
  code_may_come: Skriv koden når den kommer på SMS. Kommer det ingen innen et minutt, begynner du på nytt.
  code_help: Seks siffer. Koden gjelder i fem minutter.
  method: Hvordan vil du bekrefte?
  method_of:
    sms: Kode på SMS
    totp: Kode fra app
    recovery: Gjenopprettingskode
  no_code: Ikke fått koden? Det kan ta et minutt.
  resend: Send ny kode
  sent_again: En ny kode er sendt.
  lost_phone: Mistet telefonen? Bruk en gjenopprettingskode, eller be en administrator om hjelp.
  begin_again: Begynn på nytt
enrol:
  title: Registrer mobilnummeret ditt
  lead: Innlogging krever nå en kode på SMS i tillegg til passordet.
  link: Åpne lenken i e-posten
  link_words: Vi har nettopp sendt deg en e-post med en lenke. Åpne den i denne nettleseren for å gå videre.
  mobile: Mobilnummer
  mobile_help: Norsk mobilnummer, åtte siffer.
  send: Send kode
  why: Hvorfor gjør vi dette?
  why_words: To trinn gjør det vanskelig for andre å logge inn som deg, selv om de kjenner passordet. Lenken på e-post viser at det er du som setter det opp.
me:
  title: Min side
  profile: Profil
  name: Navn
  email: E-post
  mobile: Mobil
  roles: Roller
  firms: Foretak
  acting: Du handler på vegne av
  act: Bytt foretak
  language: Språk
  language_words: Gjelder portalen og meldinger til deg.
  sessions: Økter
  sessions_words: Her er du logget inn. Avslutt en økt du ikke kjenner igjen.
  unknown_device: Ukjent enhet
  this: Denne økten
  end: Avslutt
  opened: Logget inn {when}
  seen: Sist brukt {when}
