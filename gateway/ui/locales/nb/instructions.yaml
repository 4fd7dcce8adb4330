# What to do about a missing answer in a case form, by field type.
instruction:
  text: Skriv et svar.
  long_text: Skriv et svar.
  number: Skriv et tall.
  date: Velg en dato.
  choice: Velg ett av alternativene.
  choices: Kryss av for minst ett alternativ.
  yes_no: Velg ja eller nei.
  email: Skriv en e-postadresse.
  mobile: Skriv et mobilnummer, åtte siffer.
  orgnr: Skriv et organisasjonsnummer, ni siffer.
  case: Skriv saksnummeret.
  properties: Skriv adressen, eller gårds- og bruksnummeret.
  rows: Fyll ut minst én rad.
  line: Tegn linjen i kartet, eller skriv koordinatene.
  area: Tegn området i kartet, eller skriv koordinatene.
  attachment: Legg ved en fil.
