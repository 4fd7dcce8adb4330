contacts:
  title: Kontaktpunkt
  lead: Kven føretaka kan kontakte, og om kva. Det du lagrar, står på alle sider med ein gong.
  unset: Ikkje sett
  changed: Endra {when}
  change: Endre
  set: Legg inn
  save: Lagre
  name: Namn
  name_help: Ein person eller ei avdeling.
  phone: Telefon
  email: E-post
  hours: Opningstid
  hours_help: Til dømes kvardagar kl. 8–15.
  remove: Fjern kontaktpunktet
  remove_words: Det blir ikkje vist nokon stad lenger. Du kan leggje det inn att.
  emergency_words: Dette nummeret står øvst på alle sider og i meldingar til føretaka. Prøv det før du lagrar. Det kan endrast, men aldri fjernast.
  zones: Står på sakene som sona har.
  public_lead: Slik når du {utility}.
  zone_on_case: Saka viser korleis du når sona.
  where:
    emergency: Øvst på alle sider, i feilmeldingar og i meldingar til føretaka.
    portal_help: Nedst på alle sider, ved innlogging, i hjelpa og i feilmeldingar.
    case_help: Nedst på alle sider og på saka til føretaket.
    firm_registration: Nedst på alle sider, der føretak registrerer seg, og hos føretak som ventar på godkjenning.
    invoice: Nedst på alle sider og ved fakturaadressa til føretaket.
    project: Nedst på alle sider og på framsida.
refusal:
  ContactUnreachable: Skriv eit telefonnummer eller ei e-postadresse.
  EmergencyNumberStays: Nummeret til vaktsentralen kan ikkje fjernast.
  ContactNotFound: Kontaktpunktet finst ikkje.
  ZoneNotFound: Vi finn ikkje sona.
