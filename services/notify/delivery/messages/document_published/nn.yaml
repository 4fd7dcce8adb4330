email:
  subject: Nytt dokument i sak {number}
  body: |
    Hei!

    {utility} har lagt eit dokument i sak {number} ({type}, {place}). De les det i portalen.
  action: Les dokumentet
