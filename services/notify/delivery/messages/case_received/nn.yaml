email:
  subject: 'Kvittering: {type}, sak {number}'
  body: |
    Hei!

    {utility} har motteke saka.

    Saksnummer: {number}
    Gjeld: {type}
    Stad: {place}
    Motteken: {received}

    {expected}

    Kvitteringa som PDF ligg mellom dokumenta i saka. Der ser de òg kvar saka står og kven som må gjere noko.
  action: Opne saka
