email:
  subject: Du er invitert til Operatørportalen
  body: |
    Hei!

    {inviter} inviterer deg til å arbeide i Operatørportalen hos {place}. Opne lenkja under for å ta imot.

    Lenkja er berre til deg, kan brukast éin gong og gjeld til {until}. Er dette ukjent for deg, kan du sjå bort frå e-posten.
  action: Sjå invitasjonen
