# Firm registration.
registering:
  warnings: "Einingsregisteret seier:"
  decides: "De kan likevel søkje. {utility} avgjer."
  elsewhere: "Stadfesta du på ei anna eining?"
  look_again: "Sjå om det er registrert"
  wrong: "Er nummeret eller e-postadressa feil?"
  anew: "Registrer på nytt"
  mail_again: "Send e-posten på nytt"
  mailed_again: "Ein ny e-post er send. Bruk lenkja i den siste."
