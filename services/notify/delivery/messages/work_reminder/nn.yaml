email:
  subject: "Er arbeidet i sak {number} ferdig?"
  body: |
    Hei!

    Arbeidet i sak {number} ({type}, {place}) skulle etter planen vore ferdig, men er ikkje meldt ferdig.

    {deadline} Held det enno på, kan de be om meir tid i saka.
  action: Opne saka
