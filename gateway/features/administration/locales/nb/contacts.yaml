contacts:
  title: Kontaktpunkter
  lead: Hvem foretakene kan kontakte, og om hva. Det du lagrer, står på alle sider med en gang.
  unset: Ikke satt
  changed: Endret {when}
  change: Endre
  set: Legg inn
  save: Lagre
  name: Navn
  name_help: En person eller en avdeling.
  phone: Telefon
  email: E-post
  hours: Åpningstid
  hours_help: For eksempel hverdager kl. 8–15.
  remove: Fjern kontaktpunktet
  remove_words: Det vises ikke lenger noe sted. Du kan legge det inn igjen.
  emergency_words: Dette nummeret står øverst på alle sider og i meldinger til foretakene. Prøv det før du lagrer. Det kan endres, men aldri fjernes.
  zones: Står på sakene som sonen har.
  public_lead: Slik når du {utility}.
  zone_on_case: Saken viser hvordan du når sonen.
  where:
    emergency: Øverst på alle sider, i feilmeldinger og i meldinger til foretakene.
    portal_help: Nederst på alle sider, ved innlogging, i hjelpen og i feilmeldinger.
    case_help: Nederst på alle sider og på foretakets sak.
    firm_registration: Nederst på alle sider, der foretak registrerer seg, og hos foretak som venter på godkjenning.
    invoice: Nederst på alle sider og ved foretakets fakturaadresse.
    project: Nederst på alle sider og på forsiden.
refusal:
  ContactUnreachable: Skriv et telefonnummer eller en e-postadresse.
  EmergencyNumberStays: Vaktsentralens nummer kan ikke fjernes.
  ContactNotFound: Kontaktpunktet finnes ikke.
  ZoneNotFound: Vi finner ikke sonen.
