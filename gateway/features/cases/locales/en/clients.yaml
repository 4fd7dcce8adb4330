client:
  kind:
    business: The business concerned
    person: Client
  contact: "Contact: {name}"
