access:
  title: Svar på innsynskrav
  anonymous: Til den som har bede om innsyn
  reference: Vår referanse
  received: 'Vi fekk kravet ditt {day}. Det gjeld:'
  law:
    public: Vi har behandla kravet etter offentleglova (offl.), som òg viser til forvaltningslova (fvl.).
    party: Vi har behandla kravet som partsinnsyn etter forvaltningslova (fvl.) §[access_request], og etter offentleglova (offl.).
  outcome:
    full: Du får innsyn i dokumenta.
    partial: Du får delvis innsyn.
    refused: Vi avslår kravet om innsyn.
    none: Ingen dokument følgjer med dette svaret.
  heading:
    released: Dokument du får
    redacted: Dokument du får i sladda utgåve
    withheld: Dokument du ikkje får
  basis: 'Heimel: {citation}. {ground}.'
  note: Merknad
  rights: Du kan klage
  appeal:
    public: Har du ikkje fått alt du bad om, kan du klage innan tre veker frå du får dette brevet (offentleglova § 32 og forvaltningslova §[appeal_period]).
    party: Har du ikkje fått alt du bad om, kan du klage innan tre veker frå du får dette brevet (forvaltningslova §[access_appeal], og offentleglova § 32).
  appeal_how: Send klaga til oss, og oppgi {reference}. Endrar vi ikkje avgjerda, sender vi klaga til statsforvaltaren.
  reasons: Innan tre veker frå du får eit avslag, kan du krevje ei nærare grunngiving. Ho får du skriftleg, seinast ti arbeidsdagar etter at vi har fått kravet (offentleglova § 31).
  redacted_mark: (sladda)
  shielding_reason: Unnateke ved behandling av innsynskrav {reference}.
