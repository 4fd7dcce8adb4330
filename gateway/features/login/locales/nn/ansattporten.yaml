ansattporten:
  name: Ansattporten
  button: Logg inn med Ansattporten
  button_words: Bruk BankID eller ein annan elektronisk ID. Kople først til brukaren din under Sikkerheit.
  lead: Med Ansattporten loggar du inn med BankID eller ein annan elektronisk ID i staden for passord og kode.
  terms: Vi lagrar ikkje fødselsnummeret ditt. Koplinga blir fjerna når passordet ditt blir bytt.
  manage: Sjå Ansattporten
  link: Kople til Ansattporten
  unlink: Fjern koplinga
  since: Kopla til {day}
  log_out: Logg ut av Ansattporten
refusal:
  AnsattportenDenied: Innlogginga i Ansattporten vart avbroten eller ikkje godkjend.
  AnsattportenInUse: Denne elektroniske ID-en er kopla til ein annan brukar.
  AnsattportenNotLinked: Ansattporten er ikkje kopla til brukaren din enno.
  AnsattportenUnavailable: Ansattporten svarer ikkje akkurat no.
  NoAnsattporten: Vassverket tilbyr ikkje Ansattporten.
  NotInRepresentedFirm: Du er ikkje brukar i føretaket du valde i Ansattporten.
refusal_detail:
  AnsattportenDenied: Prøv igjen, eller logg inn på ein annan måte.
  AnsattportenInUse: Logg inn som den brukaren, og fjern koplinga der først.
  AnsattportenNotLinked: Logg inn med e-post og passord, så kjem du til sida der du koplar til.
  AnsattportenUnavailable: Prøv igjen om litt, eller logg inn på ein annan måte.
  NotInRepresentedFirm: Vel føretaket med same organisasjonsnummer som i portalen, eller be brukaradministratoren der om å invitere deg.
