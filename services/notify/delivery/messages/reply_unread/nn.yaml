email:
  subject: Svaret ditt blei ikkje lese
  body: |
    Hei!

    Ingen les det som blir sendt til denne adressa. Skriv til oss i portalen, så kjem det fram til den som kan svare.
  action: Skriv i portalen
