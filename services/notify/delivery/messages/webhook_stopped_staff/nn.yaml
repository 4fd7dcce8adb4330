email:
  subject: Ein webhook er stansa
  body: |
    Hei!

    Webhooken «{name}» hos {utility} er stansa, så programmet får ikkje lenger melding om endringar. Årsaka står i portalen. Endringane blir tekne vare på i 35 dagar og sende når du startar han igjen.
  action: Sjå webhooken
