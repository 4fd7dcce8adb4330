client:
  kind:
    business: Verksemda det gjeld
    person: Tiltakshavar
  contact: "Kontakt: {name}"
