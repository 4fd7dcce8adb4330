ansattporten:
  name: Ansattporten
  button: Logg inn med Ansattporten
  button_words: Bruk BankID eller en annen elektronisk ID. Koble først til brukeren din under Sikkerhet.
  lead: Med Ansattporten logger du inn med BankID eller en annen elektronisk ID i stedet for passord og kode.
  terms: Vi lagrer ikke fødselsnummeret ditt. Koblingen fjernes når passordet ditt byttes.
  manage: Se Ansattporten
  link: Koble til Ansattporten
  unlink: Fjern koblingen
  since: Koblet til {day}
  log_out: Logg ut av Ansattporten
refusal:
  AnsattportenDenied: Innloggingen i Ansattporten ble avbrutt eller ikke godkjent.
  AnsattportenInUse: Denne elektroniske ID-en er koblet til en annen bruker.
  AnsattportenNotLinked: Ansattporten er ikke koblet til brukeren din ennå.
  AnsattportenUnavailable: Ansattporten svarer ikke akkurat nå.
  NoAnsattporten: Vannverket tilbyr ikke Ansattporten.
  NotInRepresentedFirm: Du er ikke bruker i foretaket du valgte i Ansattporten.
refusal_detail:
  AnsattportenDenied: Prøv igjen, eller logg inn på en annen måte.
  AnsattportenInUse: Logg inn som den brukeren, og fjern koblingen der først.
  AnsattportenNotLinked: Logg inn med e-post og passord, så kommer du til siden der du kobler til.
  AnsattportenUnavailable: Prøv igjen om litt, eller logg inn på en annen måte.
  NotInRepresentedFirm: Velg foretaket med samme organisasjonsnummer som i portalen, eller be brukeradministratoren der om å invitere deg.
