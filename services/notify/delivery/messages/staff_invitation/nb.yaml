email:
  subject: Du er invitert til Operatørportalen
  body: |
    Hei!

    {inviter} inviterer deg til å arbeide i Operatørportalen hos {place}. Åpne lenken under for å ta imot.

    Lenken er bare til deg, kan brukes én gang og gjelder til {until}. Er dette ukjent for deg, kan du se bort fra e-posten.
  action: Se invitasjonen
