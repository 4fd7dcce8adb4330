corrections:
  title: Rett kontaktperson og roller
  lead: Rettingane står i historikken til saka, og føretaka ser dei.
  nobody: Føretaket har ingen brukarar som kan vere kontaktperson.
  role: Rolle i saka
  right: Føretaket kan
  save: Lagre
  firm: Rett namn eller organisasjonsnummer
  firm_words: Sakene som går no, får det nye namnet og nummeret.
  name: Namn på føretaket
  orgnr: Organisasjonsnummer
timeline:
  correct_party: Rolla til eit føretak er retta
refusal:
  NotOfTheFirm: Personen høyrer ikkje til føretaket som har saka.
  FirmElsewhere: Fleire vassverk kjenner føretaket med dette nummeret, så det kan ikkje endrast her.
trail:
  did:
    firm_corrected: Retta namn eller nummer på eit føretak
    party_corrected: Retta rolla til eit føretak på ei sak
field:
  of_another_firm: Eit anna føretak har dette nummeret. Er det same føretak, slår du dei saman.
