email:
  subject: En webhook er stanset
  body: |
    Hei!

    Webhooken «{name}» hos {utility} er stanset, så programmet får ikke lenger beskjed om endringer. Årsaken står i portalen. Endringene tas vare på i 35 dager og sendes når du starter den igjen.
  action: Se webhooken
