email:
  subject: Ein API-nøkkel går snart ut
  body: |
    Hei!

    API-nøkkelen «{name}» hos {utility} kan brukast fram til {expires_at}. Lag ein ny nøkkel og byt han ut i programmet før den tid, elles sluttar programmet å verke mot portalen.
  action: Lag ein ny nøkkel
