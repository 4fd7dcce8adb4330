# The firms in the sandbox's business register. Every name, number and address is fictional. The numbers have valid mod
# 11 check digits and are in the 2xx/3xx range, which Brønnøysund reserves for test data.
#
# The first four belong to the demo: rørlegger, entreprenør, konsulent and the unregistered firm. The rest are edge
# cases: konkurs, avvikling, tvangsoppløsning, a firm outside Foretaksregisteret, sole traders, nynorsk, a foreign
# branch, a deleted unit (200 with slettedato only) and a removed one (410).

forms:
  AS: Aksjeselskap
  ASA: Allmennaksjeselskap
  ENK: Enkeltpersonforetak
  ANS: Ansvarlig selskap
  DA: Ansvarlig selskap med delt ansvar
  NUF: Norskregistrert utenlandsk foretak
  SA: Samvirkeforetak
  KF: Kommunalt foretak
  KOMM: Kommune
  BEDR: Underenhet til næringsdrivende og offentlig forvaltning

industries:
  "36.000": Uttak fra kilde, rensing og distribusjon av vann
  "42.210": Bygging av vann- og kloakkanlegg
  "42.110": Bygging av veier og motorveier
  "43.120": Grunnarbeid
  "43.221": Rørleggerarbeid
  "71.121": Byggeteknisk konsulentvirksomhet
  "71.129": Annen teknisk konsulentvirksomhet

places:
  bergen: {postnummer: "5003", poststed: BERGEN, kommune: BERGEN, kommunenummer: "4601"}
  fyllingsdalen: {postnummer: "5147", poststed: FYLLINGSDALEN, kommune: BERGEN, kommunenummer: "4601"}
  ytre_arna: {postnummer: "5265", poststed: YTRE ARNA, kommune: BERGEN, kommunenummer: "4601"}
  osoyro: {postnummer: "5200", poststed: OS, kommune: BJØRNAFJORDEN, kommunenummer: "4624"}
  straume: {postnummer: "5353", poststed: STRAUME, kommune: ØYGARDEN, kommunenummer: "4626"}
  voss: {postnummer: "5700", poststed: VOSS, kommune: VOSS, kommunenummer: "4621"}
  forde: {postnummer: "6800", poststed: FØRDE, kommune: SUNNFJORD, kommunenummer: "4647"}
  oslo: {postnummer: "0150", poststed: OSLO, kommune: OSLO, kommunenummer: "0301"}

enheter:
  - {orgnr: "311153056", navn: TRESTIEN RØR AS, sted: bergen, adresse: Trestien 4, postboks: Postboks 9104, naering: "43.221", ansatte: 14}
  - {orgnr: "312124718", navn: GRAVLUND OG SØNNER ENTREPRENØR AS, sted: fyllingsdalen, adresse: Øvre Prøvevei 18, naering: "42.210", ansatte: 62}
  - {orgnr: "313264688", navn: VASSDRAG PLAN RÅDGIVENDE INGENIØRER AS, sted: bergen, adresse: Liksomkaien 2, naering: "71.121", ansatte: 23}
  - {orgnr: "314007913", navn: NYSPRUNGET RØRSERVICE AS, sted: ytre_arna, adresse: Tenkebakken 9, naering: "43.221", ansatte: 3, registrert: 2024-01-15}

  - {orgnr: "214411865", navn: TØRRLAGT RØR AS, sted: bergen, adresse: Tomgata 1, naering: "43.221", ansatte: 0, konkurs: 2024-02-12}
  - {orgnr: "215387798", navn: SISTE SPADETAK AS, sted: straume, adresse: Sluttveien 12, naering: "43.120", ansatte: 2, avvikling: true}
  - {orgnr: "316615422", navn: STYRELAUS ANLEGG AS, sted: voss, adresse: Roteveien 5, naering: "42.210", ansatte: 4, tvang: true, maalform: Nynorsk}
  - {orgnr: "217059917", navn: BERRGRUNN VANN SA, form: SA, sted: osoyro, adresse: Kildehaugen 7, naering: "36.000", foretaksregisteret: false, mva: false}
  - {orgnr: "318495483", navn: RØRLEGGER ODD OPPDIKTET, form: ENK, sted: fyllingsdalen, adresse: Fantasiveien 21, naering: "43.221", foretaksregisteret: false}
  - {orgnr: "219109504", navn: PÅFUNN GRAVING KARI KONSTRUERT, form: ENK, sted: voss, adresse: Diktarvegen 3, naering: "43.120", ansatte: 1, maalform: Nynorsk}

  - {orgnr: "311183133", navn: MUFFE OG KRAN AS, sted: bergen, adresse: Pakningsgaten 8, naering: "43.221", ansatte: 9}
  - {orgnr: "312135175", navn: KUMLOKKET ENTREPRENØR AS, sted: straume, adresse: Lokkveien 40, naering: "42.210", ansatte: 35}
  - {orgnr: "313206149", navn: DJUPGRØFT MASKIN AS, sted: voss, adresse: Grøftevegen 11, naering: "43.120", ansatte: 18, maalform: Nynorsk}
  - {orgnr: "314014081", navn: FALL OG FLOM VA-RÅDGIVING AS, sted: bergen, adresse: Promillebakken 10, naering: "71.121", ansatte: 12}
  - {orgnr: "214471043", navn: OVERVANN INGENIØR ANS, form: ANS, sted: osoyro, adresse: Regnbekken 6, naering: "71.129", ansatte: 4}
  - {orgnr: "215368513", navn: STAKELUKEN RØRTEKNIKK AS, sted: ytre_arna, adresse: Stakesvingen 2, naering: "43.221", ansatte: 7}
  - {orgnr: "316611443", navn: TRYKKSONE AS, sted: bergen, adresse: Barveien 16, naering: "43.221", ansatte: 21}
  - {orgnr: "217039436", navn: PUKKVERKSTOMTA ANLEGG AS, sted: fyllingsdalen, adresse: Fraksjonsveien 22, naering: "42.110", ansatte: 120}
  - {orgnr: "318414866", navn: SANDFANG SERVICE DA, form: DA, sted: osoyro, adresse: Ristgaten 1, naering: "43.221", ansatte: 2}
  - {orgnr: "219169558", navn: VESTAVIND GRUNN OG RØYR AS, sted: forde, adresse: Vindvegen 14, naering: "42.210", ansatte: 27, maalform: Nynorsk}
  - {orgnr: "311109685", navn: STIKKLEDNING AS, sted: bergen, adresse: Avgreiningen 3, naering: "43.221", ansatte: 5}
  - {orgnr: "312192640", navn: NORDLED VATTENTEKNIK NUF, form: NUF, sted: oslo, adresse: Grenseløsveien 30, naering: "42.210", ansatte: 8}
  - {orgnr: "313220281", navn: BREKKASJEN MASKINENTREPRENØR AS, sted: straume, adresse: Brekkasjevegen 77, naering: "43.120", ansatte: 44, maalform: Nynorsk}
  - {orgnr: "314036573", navn: ØVINGSVANN KF, form: KF, overordnet: "310000019", sted: bergen, adresse: Øvingsplassen 1, naering: "36.000", ansatte: 85, mva: true}
  - {orgnr: "310000019", navn: ØVINGSBY KOMMUNE, form: KOMM, sted: bergen, adresse: Øvingsplassen 2, naering: "36.000", foretaksregisteret: false}
  - {orgnr: "214495511", navn: LANDSDEKKENDE RØRGRUPPE ASA, form: ASA, sted: oslo, adresse: Konsernkvartalet 5, postboks: Postboks 9900, naering: "43.221", ansatte: 1450, hjemmeside: www.rorgruppen.example}

slettet:
  - {orgnr: "215310132", navn: FERDIGGRAVD AS, slettedato: 2022-08-09}

fjernet:
  - {orgnr: "316694551", slettedato: 2021-11-30}

underenheter:
  - {orgnr: "217064996", navn: LANDSDEKKENDE RØRGRUPPE AVD BERGEN, overordnet: "214495511", sted: bergen, adresse: Muffebakken 12, naering: "43.221", ansatte: 60}
  - {orgnr: "318408122", navn: LANDSDEKKENDE RØRGRUPPE AVD FØRDE, overordnet: "214495511", sted: forde, adresse: Røyrgata 4, naering: "43.221", ansatte: 22}
  - {orgnr: "219136226", navn: TRESTIEN RØR AVD VOSS, overordnet: "311153056", sted: voss, adresse: Vassvegen 19, naering: "43.221", ansatte: 4}
