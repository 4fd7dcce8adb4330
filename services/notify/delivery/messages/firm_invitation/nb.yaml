email:
  subject: Du er invitert til Entreprenørportalen
  body: |
    Hei!

    {inviter} inviterer deg til å bli bruker for {place} i Entreprenørportalen. Åpne lenken under for å ta imot.

    Lenken er bare til deg, kan brukes én gang og gjelder til {until}. Kjenner du ikke {place}, kan du se bort fra e-posten.
  action: Se invitasjonen
