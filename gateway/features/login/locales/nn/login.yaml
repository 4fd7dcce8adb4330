login:
  in: Logg inn
  out: Logg ut
  title:
    contractor: Logg inn i Entreprenørportalen
    operator: Logg inn i Operatørportalen
  ended: Du er logga ut. Det du har skrive i utkast, er lagra.
  email: E-post
  password: Passord
  go_on: Gå vidare
  code_follows: Etter passordet stadfestar du med ein kode eller passnøkkel.
  with_passkey: Logg inn med passnøkkel
  no_passkey: Ingen passnøkkel vart brukt. Prøv igjen, eller logg inn med passord og lag ein under Mi side, Sikkerheit.
  sms_instead: Har du ikkje passnøkkelen her?
  send_sms: Send kode på SMS
  new: Ny her?
  new_words: Sjekk om føretaket er registrert, eller registrer det.
  help: Hjelp til innlogging
  code: Kode
  code_title: Skriv inn koden
  code_sent: Vi har sendt ein kode på SMS til
  code_may_come: Skriv koden når han kjem på SMS. Kjem det ingen innan eit minutt, startar du på nytt.
  code_help: Seks siffer. Koden gjeld i fem minutt.
  method: Korleis vil du stadfeste?
  method_of:
    sms: Kode på SMS
    totp: Kode frå app
    recovery: Attopprettingskode
  no_code: Ikkje fått koden? Det kan ta eit minutt.
  resend: Send ny kode
  sent_again: Ein ny kode er send.
  lost_phone: Mista telefonen? Bruk ein gjenopprettingskode, eller be ein administrator om hjelp.
  begin_again: Start på nytt
enrol:
  title: Registrer mobilnummeret ditt
  lead: Innlogging krev no ein kode på SMS i tillegg til passordet.
  link: Opne lenkja i e-posten
  link_words: Vi har nettopp sendt deg ein e-post med ei lenkje. Opne ho i denne nettlesaren for å gå vidare.
  mobile: Mobilnummer
  mobile_help: Norsk mobilnummer, åtte siffer.
  send: Send kode
  why: Kvifor gjer vi dette?
  why_words: To steg gjer det vanskeleg for andre å logge inn som deg, sjølv om dei kjenner passordet. Lenkja på e-post viser at det er du som set det opp.
me:
  title: Mi side
  profile: Profil
  name: Namn
  email: E-post
  mobile: Mobil
  roles: Roller
  firms: Føretak
  acting: Du handlar på vegner av
  act: Byt føretak
  language: Språk
  language_words: Gjeld portalen og meldingar til deg.
  sessions: Økter
  sessions_words: Her er du logga inn. Avslutt ei økt du ikkje kjenner att.
  unknown_device: Ukjend eining
  this: Denne økta
  end: Avslutt
  opened: Logga inn {when}
  seen: Sist brukt {when}
