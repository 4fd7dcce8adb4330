access:
  title: Svar på innsynskrav
  anonymous: Til den som har bedt om innsyn
  reference: Vår referanse
  received: 'Vi mottok kravet ditt {day}. Det gjelder:'
  law:
    public: Vi har behandlet kravet etter offentleglova (offl.), som også viser til forvaltningsloven (fvl.).
    party: Vi har behandlet kravet som partsinnsyn etter forvaltningsloven (fvl.) §[access_request], og etter offentleglova (offl.).
  outcome:
    full: Du får innsyn i dokumentene.
    partial: Du får delvis innsyn.
    refused: Vi avslår kravet om innsyn.
    none: Ingen dokumenter følger med dette svaret.
  heading:
    released: Dokumenter du får
    redacted: Dokumenter du får i sladdet utgave
    withheld: Dokumenter du ikke får
  basis: 'Hjemmel: {citation}. {ground}.'
  note: Merknad
  rights: Du kan klage
  appeal:
    public: Har du ikke fått alt du ba om, kan du klage innen tre uker fra du mottar dette brevet (offentleglova § 32 og forvaltningsloven §[appeal_period]).
    party: Har du ikke fått alt du ba om, kan du klage innen tre uker fra du mottar dette brevet (forvaltningsloven §[access_appeal], og offentleglova § 32).
  appeal_how: Send klagen til oss, og oppgi {reference}. Endrer vi ikke avgjørelsen, sender vi klagen til statsforvalteren.
  reasons: Innen tre uker fra du mottar et avslag, kan du kreve en nærmere begrunnelse. Den får du skriftlig, senest ti arbeidsdager etter at vi har mottatt kravet (offentleglova § 31).
  redacted_mark: (sladdet)
  shielding_reason: Unntatt ved behandling av innsynskrav {reference}.
