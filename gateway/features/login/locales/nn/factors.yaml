refusal:
  FactorExists: Dette er alt sett opp.
  FactorNotFound: Vi finn ikkje denne innloggingsmåten.
  LastFactor: Dette er den einaste måten du kan stadfeste innlogging på.
  OnHold: Du har nettopp registrert ein ny telefon. Dette må vente eit døgn.
  PasskeyRefused: Passnøkkelen kunne ikkje brukast.
  LoginNotAllowed: Brukaren din kan ikkje logge inn her på denne måten.
  PasskeyNeedsPassword: Denne passnøkkelen må brukast saman med passordet.
  PasskeyUnknown: Portalen kjenner ikkje denne passnøkkelen.
  StepUpNeeded: Stadfest at det er du før du går vidare.
  TooManyPasskeys: Du har nok passnøklar.
  WrongPassword: Det noverande passordet er feil.
refusal_detail:
  FactorExists: Fjern han først om du vil setje han opp på nytt.
  LastFactor: Legg til ein annan måte først.
  OnHold: Du kan gjere dette frå {until}.
  PasskeyRefused: Prøv ein gong til, eller vel ein annan måte.
  TooManyPasskeys: Du kan ha høgst {most}. Fjern ein du ikkje bruker.
  LoginNotAllowed: Har arbeidsgivaren eiga innlogging, bruker du den. Elles kontaktar du den som styrer tilgangen din.
  PasskeyNeedsPassword: Logg inn med e-post og passord, og stadfest med passnøkkelen. Ber han då om fingeravtrykk, ansikt eller PIN, held han åleine neste gong.
  PasskeyUnknown: Han kan vere fjerna. Logg inn med e-post og passord, og lag ein ny under Sikkerheit.
