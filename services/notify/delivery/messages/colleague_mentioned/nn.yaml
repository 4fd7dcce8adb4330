email:
  subject: "Du er nemnd i sak {number}"
  body: |
    Hei!

    {by} har nemnt deg i eit internt notat i sak {number} ({type}, {place}). Føretaket ser ikkje notatet.
  action: Les notatet
