exemptions:
  title: Unntak
  grant: Gi unntak
  lead: Oppgi anten eit saksnummer eller organisasjonsnummeret til eit føretak. Føretaket får e-post, og unntaket står i loggen.
  case_number: Sak
  orgnr: Føretak, organisasjonsnummer
  reason: Grunngiving
  until: Gjeld til
  granted: til {until}, gitt av {person}
  revoke: Avslutt unntaket
  yours: De har unntak frå nedetida
  yours_words: 'De kan sende inn til {until}. Grunngiving: {reason}'
opening:
  label: Opning av portalen
  words: Portalen opnar for innsending {day}.
  drafts: De kan lage utkast no, og sende inn når portalen er open.
  opens_in: Opnar om @
timeline:
  remind_before_freeze: Påminning før nedetid
field:
  one_of_firm_and_case: Oppgi anten sak eller føretak.
refusal:
  ExemptionNotFound: Unntaket finst ikkje, eller gjeld ikkje lenger.
