# Fields for the business that discharges wastewater. It is a party to the case; a professional firm applies on its
# behalf.
fields:
  - name: business_name
    type: text
    required: true
    max_length: 160
    label: {nb: Navn på virksomheten, nn: Namn på verksemda, en: Name of the business}
    help:
      nb: Den som slipper på avløpsvannet.
      nn: Den som slepper på avløpsvatnet.
      en: Whoever discharges the wastewater.
  - name: business_orgnr
    type: orgnr
    required: true
    label: {nb: Organisasjonsnummer for virksomheten, nn: Organisasjonsnummer for verksemda, en: Organisation number of the business}
    help:
      nb: Ni siffer, slik det står i Enhetsregisteret.
      nn: Ni siffer, slik det står i Einingsregisteret.
      en: Nine digits, as in the Norwegian business register.
  - name: business_contact
    type: text
    required: true
    max_length: 120
    label: {nb: Kontaktperson i virksomheten, nn: Kontaktperson i verksemda, en: Contact at the business}
    help:
      nb: Den vi tar kontakt med om tilsyn og tømming.
      nn: Den vi tek kontakt med om tilsyn og tømming.
      en: Whom we contact about inspection and emptying.
  - name: business_email
    type: email
    required: true
    label: {nb: E-post til virksomheten, nn: E-post til verksemda, en: E-mail of the business}
    help:
      nb: Kopi av tillatelsen kan sendes hit.
      nn: Kopi av løyvet kan sendast hit.
      en: A copy of the permit may be sent here.
  - name: plumber_name
    type: text
    required: true
    max_length: 160
    label: {nb: Ansvarlig rørleggerforetak, nn: Ansvarleg røyrleggjarføretak, en: Responsible plumbing firm}
    help:
      nb: Foretaket som utfører eller har utført anlegget.
      nn: Føretaket som utfører eller har utført anlegget.
      en: The firm that does or did the installation.
  - name: plumber_orgnr
    type: orgnr
    required: true
    label: {nb: Organisasjonsnummer for rørleggeren, nn: Organisasjonsnummer for røyrleggjaren, en: Organisation number of the plumber}
    help: {nb: Ni siffer., nn: Ni siffer., en: Nine digits.}
