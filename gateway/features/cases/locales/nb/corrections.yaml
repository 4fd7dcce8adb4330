corrections:
  title: Rett kontaktperson og roller
  lead: Rettelsene står i sakens historikk, og foretakene ser dem.
  nobody: Foretaket har ingen brukere som kan være kontaktperson.
  role: Rolle i saken
  right: Foretaket kan
  save: Lagre
  firm: Rett navn eller organisasjonsnummer
  firm_words: Sakene som pågår, får det nye navnet og nummeret.
  name: Navn på foretaket
  orgnr: Organisasjonsnummer
timeline:
  correct_party: Rollen til et foretak er rettet
refusal:
  NotOfTheFirm: Personen hører ikke til foretaket som har saken.
  FirmElsewhere: Flere vannverk kjenner foretaket med dette nummeret, så det kan ikke endres her.
trail:
  did:
    firm_corrected: Rettet navn eller nummer på et foretak
    party_corrected: Rettet rollen til et foretak på en sak
field:
  of_another_firm: Et annet foretak har dette nummeret. Er det samme foretak, slår du dem sammen.
