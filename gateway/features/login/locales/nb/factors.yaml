refusal:
  FactorExists: Dette er allerede satt opp.
  FactorNotFound: Vi finner ikke denne innloggingsmåten.
  LastFactor: Dette er den eneste måten du kan bekrefte innlogging på.
  OnHold: Mobilnummeret ditt er nytt. Dette må vente et døgn.
  PasskeyRefused: Passnøkkelen kunne ikke brukes.
  StepUpNeeded: Bekreft at det er deg før du går videre.
  TooManyPasskeys: Du har nok passnøkler.
  WrongPassword: Det nåværende passordet er feil.
refusal_detail:
  FactorExists: Fjern den først hvis du vil sette den opp på nytt.
  LastFactor: Legg til en annen måte først.
  OnHold: Du kan gjøre dette fra {until}.
  PasskeyRefused: Prøv en gang til, eller velg en annen måte.
  TooManyPasskeys: Du kan ha høyst {most}. Fjern en du ikke bruker.
