email:
  subject: 'Kvittering: {type}, sak {number}'
  body: |
    Hei!

    {utility} har mottatt saken.

    Saksnummer: {number}
    Gjelder: {type}
    Sted: {place}
    Mottatt: {received}

    {expected}

    Kvitteringen som PDF ligger blant dokumentene i saken. Der ser dere også hvor saken står og hvem som må gjøre noe.
  action: Åpne saken
