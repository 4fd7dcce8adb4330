email:
  subject: En API-nøkkel går snart ut
  body: |
    Hei!

    API-nøkkelen «{name}» hos {utility} kan brukes fram til {expires_at}. Lag en ny nøkkel og bytt den ut i programmet før den tid, ellers slutter programmet å virke mot portalen.
  action: Lag en ny nøkkel
