email:
  subject: "Rettet vedtak i sak {number}"
  body: |
    Hei!

    Vi har rettet en feil i vedtaket i sak {number} ({type}, {place}).

    {reason}

    Det rettede brevet ligger blant dokumentene i saken, og erstatter det første. {appeal}
  action: Les vedtaket
