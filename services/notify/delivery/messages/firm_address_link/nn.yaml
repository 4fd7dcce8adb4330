email:
  subject: Stadfest e-postadressa til føretaket
  body: |
    Hei!

    {firm} har oppgitt denne adressa i Entreprenørportalen hos {utility}. Stadfest ho med lenkja under, så tek vi ho i bruk. Til då sender vi til den gamle.

    Lenkja kan brukast éin gong og gjeld til {until}. Kjenner du ikkje til dette, kan du sjå bort frå e-posten.
  action: Stadfest adressa
