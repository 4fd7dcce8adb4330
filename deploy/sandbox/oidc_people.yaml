# Accounts at the demo utility's SSO provider, modelled on Entra ID and Ansattporten.
# The portal maps `groups` to roles. `amr` lists the authentication methods used.
- sub: sub-siri
  name: Siri Saksbehandler
  email: siri@fjordby.example
  verified_claim: xms_edov
  groups: [va-ansatt, va-saksbehandler]
  amr: [pwd, mfa]
  says: to trinn hos tilbyderen
- sub: sub-egil
  name: Egil Enkel
  email: egil@fjordby.example
  groups: [va-ansatt, va-saksbehandler]
  amr: [pwd]
  says: bare passord hos tilbyderen, så portalen spør om mobil
- sub: sub-ada
  name: Ada Rørvik
  email: admin@rorlegger.example
  groups: [va-ansatt, va-vakt]
  amr: [pwd, mfa]
  says: er også administrator i et rørleggerforetak
- sub: sub-nils
  name: Nils Nabo
  email: nils@fjordby.example
  groups: [skole]
  amr: [pwd, mfa]
  says: arbeider i en annen etat og har ikke tilgang
- sub: sub-uta
  name: Uta Ubekreftet
  email: saksbehandler@vann.example
  email_verified: false
  groups: [va-ansatt, va-saksbehandler]
  amr: [pwd, mfa]
  says: har en e-postadresse som ikke er bekreftet
