# The shipped legal bases, by id. An id never changes: a utility's edit or retirement refers to it.
# The subscription terms and the VA norm bind only where the municipality has adopted them, so each utility must review these.
# Sources: Miljødirektoratet's commentaries on forurensningsforskriften, and the ministry's statements and guides on regjeringen.no.

basis-terms:
  prefilled: true
  title: {nb: Abonnementsvilkårene, nn: Abonnementsvilkåra, en: Subscription terms}
  text:
    nb: Kommunens abonnementsvilkår for vann og avløp (sanitærreglementet), administrative og tekniske bestemmelser.
    nn: Abonnementsvilkåra til kommunen for vatn og avløp (sanitærreglementet), administrative og tekniske føresegner.
    en: The municipality's subscription terms for water and sewerage (sanitærreglementet), administrative and technical provisions.

basis-norm:
  title: {nb: VA-normen, nn: VA-norma, en: The VA norm}
  text:
    nb: Kommunens VA-norm.
    nn: VA-norma til kommunen.
    en: The municipality's VA norm.

basis-vannstandard:
  title: {nb: Vannstandard, nn: Vannstandard, en: Vannstandard}
  text:
    nb: Vannstandard, slik kommunen har vedtatt den.
    nn: Vannstandard, slik kommunen har vedteke han.
    en: Vannstandard, as adopted by the municipality.

basis-connection:
  types: [SAN]
  title: {nb: Tilknytning, nn: Tilknyting, en: Connection}
  text:
    nb: Plan- og bygningsloven §§ 27-1 og 27-2 om vannforsyning og avløp.
    nn: Plan- og bygningslova §§ 27-1 og 27-2 om vassforsyning og avløp.
    en: Plan- og bygningsloven §§ 27-1 and 27-2, on water supply and sewerage.

basis-mains:
  types: [HOVED]
  prefilled: true
  title: {nb: Hovedledninger, nn: Hovudleidningar, en: Mains}
  text:
    nb: Plan- og bygningsloven § 18-1 om opparbeidelse av hovedledninger, og kommunens VA-norm.
    nn: Plan- og bygningslova § 18-1 om opparbeiding av hovudleidningar, og VA-norma til kommunen.
    en: Plan- og bygningsloven § 18-1, on building mains, and the municipality's VA norm.

basis-oil:
  types: [PASL-OLJE]
  prefilled: true
  title: {nb: Oljeholdig avløpsvann, nn: Oljehaldig avløpsvatn, en: Oily wastewater}
  text:
    nb: Forurensningsforskriften kapittel 15 om oljeholdig avløpsvann og § 15A-4 om påslipp til offentlig avløpsnett.
    nn: Forureiningsforskrifta kapittel 15 om oljehaldig avløpsvatn og § 15A-4 om påslepp til offentleg avløpsnett.
    en: Forurensningsforskriften chapter 15, on oily wastewater, and § 15A-4, on discharge to the public sewer.

basis-grease:
  types: [PASL-FETT]
  prefilled: true
  title: {nb: Påslipp, nn: Påslepp, en: Discharge to the sewer}
  text:
    nb: Forurensningsforskriften § 15A-4 om påslipp til offentlig avløpsnett.
    nn: Forureiningsforskrifta § 15A-4 om påslepp til offentleg avløpsnett.
    en: Forurensningsforskriften § 15A-4, on discharge to the public sewer.

basis-small-plants:
  types: [UTSL]
  prefilled: true
  title: {nb: Mindre avløpsanlegg, nn: Mindre avløpsanlegg, en: Small treatment plants}
  text:
    nb: Forurensningsforskriften kapittel 12 om utslipp av sanitært avløpsvann, jf. § 12-3 om krav om tillatelse.
    nn: Forureiningsforskrifta kapittel 12 om utslepp av sanitært avløpsvatn, jf. § 12-3 om krav om løyve.
    en: Forurensningsforskriften chapter 12, on discharge of sanitary wastewater; see § 12-3, which requires a permit.

basis-backflow:
  types: [MIDL, SAN, SPRI, VANNPOST]
  title: {nb: Beskyttelse av drikkevannet, nn: Vern av drikkevatnet, en: Protection of drinking water}
  text:
    nb: Drikkevannsforskriften § 12 om beskyttelsestiltak.
    nn: Drikkevassforskrifta § 12 om vernetiltak.
    en: Drikkevannsforskriften § 12, on protective measures.

basis-pipe-maps:
  types: [VAKART]
  prefilled: true
  title: {nb: Utlevering av ledningskart, nn: Utlevering av leidningskart, en: Release of pipe maps}
  text:
    nb: Ledningsregistreringsforskriften § 5 om utlevering av opplysninger til den som har saklig behov.
    nn: Leidningsregistreringsforskrifta § 5 om utlevering av opplysningar til den som har sakleg behov.
    en: Ledningsregistreringsforskriften § 5, on releasing information to those with a legitimate need.
