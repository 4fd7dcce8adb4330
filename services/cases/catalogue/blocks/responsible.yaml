# Fields for the person in charge on site.
fields:
  - name: responsible_name
    type: text
    required: true
    max_length: 120
    label: {nb: Fagansvarlig for utførelsen, nn: Fagansvarleg for utføringa, en: Person responsible for the work}
    help:
      nb: Den som har ansvaret for arbeidet på stedet.
      nn: Den som har ansvaret for arbeidet på staden.
      en: Whoever is in charge of the work on site.
  - name: responsible_mobile
    type: mobile
    label: {nb: Mobil til fagansvarlig, nn: Mobil til fagansvarleg, en: Mobile of the person responsible}
    help:
      nb: Norsk mobilnummer, åtte siffer.
      nn: Norsk mobilnummer, åtte siffer.
      en: Norwegian mobile number, eight digits.
