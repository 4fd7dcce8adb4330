# Firm registration.
registering:
  warnings: "Enhetsregisteret sier:"
  decides: "Dere kan likevel søke. {utility} avgjør."
  elsewhere: "Bekreftet du på en annen enhet?"
  look_again: "Se om det er registrert"
  wrong: "Er nummeret eller e-postadressen feil?"
  anew: "Registrer på nytt"
  mail_again: "Send e-posten på nytt"
  mailed_again: "En ny e-post er sendt. Bruk lenken i den siste."
