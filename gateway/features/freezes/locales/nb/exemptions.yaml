exemptions:
  title: Unntak
  grant: Gi unntak
  lead: Oppgi enten et saksnummer eller organisasjonsnummeret til et foretak. Foretaket får e-post, og unntaket står i loggen.
  case_number: Sak
  orgnr: Foretak, organisasjonsnummer
  reason: Begrunnelse
  until: Gjelder til
  granted: til {until}, gitt av {person}
  revoke: Avslutt unntaket
  yours: Dere har unntak fra nedetiden
  yours_words: 'Dere kan sende inn til {until}. Begrunnelse: {reason}'
opening:
  label: Åpning av portalen
  words: Portalen åpner for innsending {day}.
  drafts: Dere kan lage utkast nå, og sende inn når portalen er åpen.
  opens_in: Åpner om @
timeline:
  remind_before_freeze: Påminnelse før nedetid
field:
  one_of_firm_and_case: Oppgi enten sak eller foretak.
refusal:
  ExemptionNotFound: Unntaket finnes ikke, eller gjelder ikke lenger.
