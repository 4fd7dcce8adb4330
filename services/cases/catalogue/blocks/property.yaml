# The first form step of every case type: the property where the work is done.
step:
  key: property
  title: {nb: Eiendom, nn: Eigedom, en: Property}
  intro:
    nb: Oppgi eiendommen eller eiendommene saken gjelder.
    nn: Oppgi eigedomen eller eigedomane saka gjeld.
    en: State the property or properties the case concerns.
  fields:
    - name: properties
      type: properties
      required: true
      label: {nb: Eiendommer, nn: Eigedomar, en: Properties}
      help:
        nb: Kommunenummer, gårdsnummer og bruksnummer, og adresse når den finnes. La festenummer og seksjonsnummer stå tomt hvis eiendommen ikke har det.
        nn: Kommunenummer, gardsnummer og bruksnummer, og adresse når ho finst. Lat festenummer og seksjonsnummer stå tomt om eigedomen ikkje har det.
        en: Municipality, cadastral unit and title number, and the address if there is one. Leave lease and section number empty if there is none.
    - name: place_description
      type: long_text
      max_length: 1000
      label: {nb: Nærmere om stedet, nn: Nærare om staden, en: More about the place}
      help:
        nb: Hvor på eiendommen, hvilken bygning, eller hvordan vi finner fram.
        nn: Kvar på eigedomen, kva bygning, eller korleis vi finn fram.
        en: Where on the property, which building, or how to find it.
