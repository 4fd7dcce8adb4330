email:
  subject: "Sak {number} må avgjøres senest {day}"
  body: |
    Hei!

    Er sak {number} ({type}, {place}) ikke avgjort innen {day}, kan tillatelsen regnes for gitt (forurensningsforskriften § {section}). Fristen kan bare forlenges før den går ut, og bare ved særlige forhold.
  action: Åpne saken
