email:
  subject: Svaret ditt ble ikke lest
  body: |
    Hei!

    Ingen leser det som sendes til denne adressen. Skriv til oss i portalen, så kommer det fram til den som kan svare.
  action: Skriv i portalen
