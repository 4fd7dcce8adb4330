# The shipped reasons for decisions and statements, by id. An id never changes: a utility's edit or retirement refers to it.

reason-introduction:
  title: {nb: Innledning, nn: Innleiing, en: Introduction}
  text:
    nb: Vi viser til sak {saksnummer} fra {foretak}, mottatt {mottatt}.
    nn: Vi viser til sak {saksnummer} frå {foretak}, motteken {mottatt}.
    en: We refer to case {saksnummer} from {foretak}, received on {mottatt}.

reason-complies:
  types: [DISP, HOVED, MIDL, PALEGG, PASL-FETT, PASL-OLJE, PLUG, REV, RORM, SAN, SLAM, SPRI, UTSL, VANNPOST, VMAL]
  title: {nb: Godkjent – oppfyller kravene, nn: Godkjend – oppfyller krava, en: Approved – meets the requirements}
  text:
    nb: Løsningen oppfyller kravene slik den er beskrevet og tegnet. Godkjenningen erstatter ikke tillatelser fra andre myndigheter eller fra grunneier.
    nn: Løysinga oppfyller krava slik ho er skildra og teikna. Godkjenninga erstattar ikkje løyve frå andre styresmakter eller frå grunneigar.
    en: The solution meets the requirements as described and drawn. This approval does not replace permits from other authorities or the landowner.

reason-norm:
  types: [HOVED, MIDL, PLUG, REV, RORM, SAN, SLAM, SPRI, VMAL]
  title: {nb: Avslag – ikke etter VA-normen, nn: Avslag – ikkje etter VA-norma, en: Refused – not to the VA norm}
  text:
    nb: Løsningen oppfyller ikke kravene i VA-normen, og det er ikke gitt dispensasjon.
    nn: Løysinga oppfyller ikkje krava i VA-norma, og det er ikkje gitt dispensasjon.
    en: The solution does not meet the VA norm, and no exemption has been granted.

reason-capacity:
  types: [HOVED, MIDL, SAN, SPRI]
  title: {nb: Avslag – ikke kapasitet, nn: Avslag – ikkje kapasitet, en: Refused – no capacity}
  text:
    nb: Det offentlige ledningsnettet ved {eiendom} har ikke kapasitet til det dere søker om.
    nn: Det offentlege leidningsnettet ved {eiendom} har ikkje kapasitet til det de søkjer om.
    en: The public network at {eiendom} lacks the capacity for what you have applied for.

reason-separator:
  types: [PASL-FETT, PASL-OLJE]
  title: {nb: Avslag – for liten utskiller, nn: Avslag – for liten utskiljar, en: Refused – separator too small}
  text:
    nb: Utskilleren er for liten for mengden avløpsvann fra virksomheten.
    nn: Utskiljaren er for liten for mengda avløpsvatn frå verksemda.
    en: The separator is too small for the volume of wastewater from the business.

reason-treatment:
  types: [UTSL]
  title: {nb: Avslag – rensekrav, nn: Avslag – reinsekrav, en: Refused – treatment requirements}
  text:
    nb: Det er ikke dokumentert at anlegget oppfyller rensekravene for området.
    nn: Det er ikkje dokumentert at anlegget oppfyller reinsekrava for området.
    en: It has not been shown that the plant meets the treatment requirements for the area.

reason-not-equivalent:
  types: [DISP]
  title: {nb: Avslag – ikke likeverdig, nn: Avslag – ikkje likeverdig, en: Refused – not equivalent}
  text:
    nb: Løsningen gir ikke like god sikkerhet og levetid som kravet dere søker unntak fra.
    nn: Løysinga gir ikkje like god tryggleik og levetid som kravet de søkjer unntak frå.
    en: The solution is not as safe and durable as the requirement you want to be exempt from.

reason-statement-positive:
  types: [FORH, FORH-BRUK, FORH-DEL]
  title: {nb: Ingen innvendinger, nn: Ingen innvendingar, en: No objections}
  text:
    nb: Vi har ingen innvendinger mot løsningen for vann og avløp på {eiendom}, slik den er beskrevet.
    nn: Vi har ingen innvendingar mot løysinga for vatn og avløp på {eiendom}, slik ho er skildra.
    en: We have no objections to the water and sewer solution at {eiendom} as described.

reason-statement-distance:
  types: [FORH, FORH-BRUK, FORH-DEL]
  title: {nb: For nær offentlig ledning, nn: For nær offentleg leidning, en: Too close to a public main}
  text:
    nb: Tiltaket kommer for nær offentlig ledning. Flytt tiltaket, eller søk om å legge om ledningen.
    nn: Tiltaket kjem for nær offentleg leidning. Flytt tiltaket, eller søk om å leggje om leidningen.
    en: The project is too close to a public main. Move it, or apply to reroute the main.
