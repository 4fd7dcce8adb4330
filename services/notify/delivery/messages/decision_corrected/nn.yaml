email:
  subject: "Retta vedtak i sak {number}"
  body: |
    Hei!

    Vi har retta ein feil i vedtaket i sak {number} ({type}, {place}).

    {reason}

    Det retta brevet ligg mellom dokumenta i saka, og erstattar det første. {appeal}
  action: Les vedtaket
