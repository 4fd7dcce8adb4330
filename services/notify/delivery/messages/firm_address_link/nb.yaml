email:
  subject: Bekreft e-postadressen til foretaket
  body: |
    Hei!

    {firm} har oppgitt denne adressen i Entreprenørportalen hos {utility}. Bekreft den med lenken under, så tar vi den i bruk. Fram til da bruker vi den gamle adressen.

    Lenken kan brukes én gang og gjelder til {until}. Kjenner du ikke til dette, kan du se bort fra e-posten.
  action: Bekreft adressen
