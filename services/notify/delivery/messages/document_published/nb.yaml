email:
  subject: Nytt dokument i sak {number}
  body: |
    Hei!

    {utility} har lagt et dokument i sak {number} ({type}, {place}). Dere leser det i portalen.
  action: Les dokumentet
