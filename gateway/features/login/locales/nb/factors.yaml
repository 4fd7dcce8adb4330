refusal:
  FactorExists: Dette er allerede satt opp.
  FactorNotFound: Vi finner ikke denne innloggingsmåten.
  LastFactor: Dette er den eneste måten du kan bekrefte innlogging på.
  OnHold: Du har nettopp registrert en ny telefon. Dette må vente et døgn.
  PasskeyRefused: Passnøkkelen kunne ikke brukes.
  LoginNotAllowed: Brukeren din kan ikke logge inn her på denne måten.
  PasskeyNeedsPassword: Denne passnøkkelen må brukes sammen med passordet.
  PasskeyUnknown: Portalen kjenner ikke denne passnøkkelen.
  StepUpNeeded: Bekreft at det er deg før du går videre.
  TooManyPasskeys: Du har nok passnøkler.
  WrongPassword: Det nåværende passordet er feil.
refusal_detail:
  FactorExists: Fjern den først hvis du vil sette den opp på nytt.
  LastFactor: Legg til en annen måte først.
  OnHold: Du kan gjøre dette fra {until}.
  PasskeyRefused: Prøv en gang til, eller velg en annen måte.
  TooManyPasskeys: Du kan ha høyst {most}. Fjern en du ikke bruker.
  LoginNotAllowed: Har arbeidsgiveren egen innlogging, bruker du den. Ellers kontakter du den som styrer tilgangen din.
  PasskeyNeedsPassword: Logg inn med e-post og passord, og bekreft med passnøkkelen. Ber den da om fingeravtrykk, ansikt eller PIN, holder den alene neste gang.
  PasskeyUnknown: Den kan være fjernet. Logg inn med e-post og passord, og lag en ny under Sikkerhet.
