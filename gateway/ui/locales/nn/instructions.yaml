# What to do about a missing answer in a case form, by field type.
instruction:
  text: Skriv eit svar.
  long_text: Skriv eit svar.
  number: Skriv eit tal.
  date: Vel ein dato.
  choice: Vel eitt av alternativa.
  choices: Kryss av for minst eitt alternativ.
  yes_no: Vel ja eller nei.
  email: Skriv ei e-postadresse.
  mobile: Skriv eit mobilnummer, åtte siffer.
  orgnr: Skriv eit organisasjonsnummer, ni siffer.
  case: Skriv saksnummeret.
  properties: Skriv adressa, eller gards- og bruksnummeret.
  rows: Fyll ut minst éi rad.
  line: Teikn linja i kartet, eller skriv koordinatane.
  area: Teikn området i kartet, eller skriv koordinatane.
  attachment: Legg ved ei fil.
