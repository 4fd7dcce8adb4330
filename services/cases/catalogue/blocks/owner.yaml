# Fields for the client, and for who pays the property's water and wastewater fees.
fields:
  - name: owner_kind
    type: choice
    required: true
    label: {nb: "Hvem er arbeidet for?", nn: "Kven er arbeidet for?", en: "Who is the customer?"}
    help:
      nb: Den arbeidet gjøres for, kalles tiltakshaver.
      nn: Tiltakshavar er den arbeidet blir gjort for.
      en: The client is whoever the work is done for.
    choices:
      - {value: person, label: {nb: En privatperson, nn: Ein privatperson, en: A private person}}
      - {value: business, label: {nb: En virksomhet, nn: Ei verksemd, en: A business}}
  - name: owner_name
    type: text
    required: true
    max_length: 120
    label: {nb: Navn på tiltakshaver, nn: Namn på tiltakshavar, en: Name of the client}
    help:
      nb: Fullt navn på personen eller virksomheten.
      nn: Fullt namn på personen eller verksemda.
      en: Full name of the person or business.
  - name: owner_orgnr
    type: orgnr
    required: true
    shown_when: {owner_kind: [business]}
    label: {nb: Organisasjonsnummer for tiltakshaver, nn: Organisasjonsnummer for tiltakshavar, en: Organisation number of the client}
    help:
      nb: Ni siffer, slik det står i Enhetsregisteret.
      nn: Ni siffer, slik det står i Einingsregisteret.
      en: Nine digits, as in the Norwegian business register.
  - name: owner_address
    type: text
    max_length: 200
    label: {nb: Postadresse til tiltakshaver, nn: Postadresse til tiltakshavar, en: Postal address of the client}
    help:
      nb: Gateadresse, postnummer og poststed.
      nn: Gateadresse, postnummer og poststad.
      en: Street address, postcode and town.
  - name: owner_email
    type: email
    label: {nb: E-post til tiltakshaver, nn: E-post til tiltakshavar, en: E-mail of the client}
    help:
      nb: Brukes bare hvis vi må nå tiltakshaver direkte.
      nn: Blir berre brukt om vi må nå tiltakshavar direkte.
      en: Used only if we must reach the client directly.
  - name: owner_mobile
    type: mobile
    label: {nb: Mobil til tiltakshaver, nn: Mobil til tiltakshavar, en: Mobile of the client}
    help:
      nb: Norsk mobilnummer, åtte siffer.
      nn: Norsk mobilnummer, åtte siffer.
      en: Norwegian mobile number, eight digits.
