email:
  subject: "Du er nevnt i sak {number}"
  body: |
    Hei!

    {by} har nevnt deg i et internt notat i sak {number} ({type}, {place}). Foretaket ser ikke notatet.
  action: Les notatet
