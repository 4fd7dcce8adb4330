client:
  kind:
    business: Virksomheten det gjelder
    person: Tiltakshaver
  contact: "Kontakt: {name}"
