# The shipped deficiency items, by id. An id never changes: a utility's edit or retirement refers to it.
# An item with a `target` is offered wherever the firm was shown that field.

item-property:
  code: correct_field
  reason: wrong_property
  target: properties
  in_checklist: true
  title: {nb: Eiendom (gnr/bnr), nn: Eigedom (gnr/bnr), en: Property}
  text:
    nb: Kontroller gårds- og bruksnummer og adresse. Dere har oppgitt {eiendom}.
    nn: Kontroller gards- og bruksnummer og adresse. De har gitt opp {eiendom}.
    en: Check the cadastral numbers and the address. You gave {eiendom}.

item-description:
  code: correct_field
  reason: incomplete
  target: description
  in_checklist: true
  title: {nb: Beskrivelse av arbeidet, nn: Skildring av arbeidet, en: Description of the work}
  text:
    nb: Beskriv nærmere hva som skal gjøres, og hvor på eiendommen.
    nn: Skildre nærare kva som skal gjerast, og kvar på eigedomen.
    en: Describe in more detail what is to be done, and where on the property.

item-site-plan:
  types: [FORH, HOVED, PLUG, SAN, SPRI, UTSL]
  code: replace_document
  reason: incomplete
  target: site_plan
  in_checklist: true
  title: {nb: Situasjonsplan, nn: Situasjonsplan, en: Site plan}
  text:
    nb: Send en målsatt situasjonsplan som viser ledninger, kummer, dimensjoner og tilknytningspunkt.
    nn: Send ein målsett situasjonsplan som viser leidningar, kummar, dimensjonar og tilknytingspunkt.
    en: Send a dimensioned site plan that shows pipes, manholes, diameters and the connection point.

item-pipe-map:
  types: [FORH, FORH-BRUK, FORH-DEL, HOVED, MIDL, RORM]
  code: replace_document
  reason: outdated
  target: pipe_map
  in_checklist: true
  title: {nb: Ledningskart, nn: Leidningskart, en: Pipe map}
  text:
    nb: Send et oppdatert ledningskart der eiendommen og arbeidsstedet er merket.
    nn: Send eit oppdatert leidningskart der eigedomen og arbeidsstaden er merkte.
    en: Send a current pipe map with the property and the work site marked.

item-sketch:
  types: [DISP, PALEGG, RORM, SLAM]
  code: replace_document
  reason: incomplete
  target: sketch
  in_checklist: true
  title: {nb: Målsatt skisse, nn: Målsett skisse, en: Dimensioned sketch}
  text:
    nb: Send en målsatt skisse som viser ledningene før og etter arbeidet, med avstand til faste punkter.
    nn: Send ei målsett skisse som viser leidningane før og etter arbeidet, med avstand til faste punkt.
    en: Send a dimensioned sketch of the pipes before and after the work, with distances to fixed points.

item-dimension:
  code: correct_field
  reason: not_to_norm
  target: pipe_dimension
  in_checklist: true
  title: {nb: Dimensjon på ledningen, nn: Dimensjon på leidningen, en: Pipe diameter}
  text:
    nb: Dimensjonen er ikke i samsvar med VA-normen. Rett den, eller begrunn valget.
    nn: Dimensjonen er ikkje i samsvar med VA-norma. Rett han, eller grunngi valet.
    en: The diameter does not comply with the VA norm. Correct it, or explain your choice.

item-pipes:
  code: correct_field
  reason: contradicts
  target: pipes
  in_checklist: true
  title: {nb: "Ledninger, dimensjon og materiale", nn: "Leidningar, dimensjon og materiale", en: "Pipes, diameter and material"}
  text:
    nb: Ledningene i skjemaet stemmer ikke med tegningen. Oppgi dimensjon, materiale og lengde for hver ledning.
    nn: Leidningane i skjemaet stemmer ikkje med teikninga. Gi opp dimensjon, materiale og lengd for kvar leidning.
    en: The pipes in the form do not match the drawing. Give the diameter, material and length of each.

item-adk1:
  code: correct_field
  reason: missing
  target: adk1_number
  in_checklist: true
  title: {nb: ADK1-sertifikat, nn: ADK1-sertifikat, en: ADK1 certificate}
  text:
    nb: Oppgi nummeret på et gyldig ADK1-sertifikat for den som skal legge ledningene.
    nn: Gi opp nummeret på eit gyldig ADK1-sertifikat for den som skal leggje leidningane.
    en: Give the number of a valid ADK1 certificate for the person who will lay the pipes.

item-closure:
  code: correct_field
  reason: incomplete
  target: closure_description
  in_checklist: true
  title: {nb: Stenging av offentlig ledning, nn: Stenging av offentleg leidning, en: Shut-off of a public main}
  text:
    nb: Oppgi hvilken ledning som må stenges, hvor lenge, og hvem som mister vannet.
    nn: Gi opp kva leidning som må stengjast, kor lenge, og kven som mistar vatnet.
    en: State which main must be shut off, for how long, and who will be without water.

item-shared-pipe:
  code: missing_document
  reason: missing
  target: shared_pipe_declaration
  in_checklist: true
  title: {nb: Erklæring om felles ledning, nn: Erklæring om felles leidning, en: Declaration on a shared pipe}
  text:
    nb: Send en erklæring om felles ledning, underskrevet av alle eierne.
    nn: Send ei erklæring om felles leidning, underskriven av alle eigarane.
    en: Send a declaration on the shared pipe, signed by all its owners.

item-land-rights:
  code: missing_document
  reason: missing
  target: land_declaration
  in_checklist: true
  title: {nb: Rett til annen manns grunn, nn: Rett til annan manns grunn, en: Right to cross other land}
  text:
    nb: Send en tinglyst erklæring om rett til å ha ledningen på en annen eiendom.
    nn: Send ei tinglyst erklæring om rett til å ha leidningen på ein annan eigedom.
    en: Send a registered declaration of the right to have the pipe on another property.

item-stormwater-plan:
  code: missing_document
  reason: missing
  target: stormwater_plan
  in_checklist: true
  title: {nb: Overvannsplan, nn: Overvassplan, en: Stormwater plan}
  text:
    nb: Send en plan som viser hvordan overvannet infiltreres, fordrøyes og ledes bort ved flom.
    nn: Send ein plan som viser korleis overvatnet blir infiltrert, fordrygd og leidd bort ved flaum.
    en: Send a plan that shows how stormwater is infiltrated, detained and led away in a flood.

item-stormwater-calculation:
  code: missing_document
  reason: missing
  target: stormwater_calculation
  in_checklist: true
  title: {nb: Overvannsberegning, nn: Overvassutrekning, en: Stormwater calculation}
  text:
    nb: Send en beregning av overvannsmengden før og etter tiltaket.
    nn: Send ei utrekning av overvassmengda før og etter tiltaket.
    en: Send a calculation of the stormwater flow before and after the project.

item-water-seal:
  code: correct_field
  reason: not_to_norm
  target: lowest_water_seal
  in_checklist: true
  title: {nb: Høyde på laveste vannlås, nn: Høgd på lågaste vasslås, en: Level of the lowest water trap}
  text:
    nb: Laveste vannlås ligger for lavt i forhold til hovedledningen. Rett høyden, eller vis hvordan avløpet pumpes.
    nn: Lågaste vasslås ligg for lågt i høve til hovudleidningen. Rett høgda, eller vis korleis avløpet blir pumpa.
    en: The lowest water trap is too low relative to the main. Correct the level, or show how the sewage is pumped.

item-backflow:
  code: correct_field
  reason: not_to_norm
  target: backflow_category
  in_checklist: true
  title: {nb: Sikring mot tilbakestrømning, nn: Sikring mot tilbakestrøyming, en: Backflow protection}
  text:
    nb: Sikringen mot tilbakestrømning passer ikke til bruken. Oppgi riktig væskekategori etter NS-EN 1717.
    nn: Sikringa mot tilbakestrøyming passar ikkje til bruken. Gi opp rett væskekategori etter NS-EN 1717.
    en: The backflow protection does not suit the use. Give the correct fluid category under NS-EN 1717.

item-old-meter:
  code: correct_field
  reason: contradicts
  target: old_meter_number
  in_checklist: true
  title: {nb: Nummer på gammel måler, nn: Nummer på gammal målar, en: Number of the old meter}
  text:
    nb: Nummeret på den gamle måleren stemmer ikke med registeret vårt. Les det av på nytt.
    nn: Nummeret på den gamle målaren stemmer ikkje med registeret vårt. Les det av på nytt.
    en: The number of the old meter does not match our register. Read it again.

item-old-reading:
  code: correct_field
  reason: contradicts
  target: old_meter_reading
  in_checklist: true
  title: {nb: Stand på gammel måler, nn: Stand på gammal målar, en: Reading of the old meter}
  text:
    nb: Standen på den gamle måleren stemmer ikke med forrige avlesning. Kontroller den.
    nn: Standen på den gamle målaren stemmer ikkje med førre avlesing. Kontroller han.
    en: The reading of the old meter does not agree with the previous one. Check it.

item-new-meter:
  code: correct_field
  reason: contradicts
  target: new_meter_number
  in_checklist: true
  title: {nb: Nummer på ny måler, nn: Nummer på ny målar, en: Number of the new meter}
  text:
    nb: Vi finner ikke den nye måleren i registeret vårt. Kontroller nummeret.
    nn: Vi finn ikkje den nye målaren i registeret vårt. Kontroller nummeret.
    en: We cannot find the new meter in our register. Check the number.

item-meter-photo:
  types: [VMAL]
  code: missing_document
  reason: missing
  target: photos
  in_checklist: true
  title: {nb: Bilde av måleren, nn: Bilete av målaren, en: Photo of the meter}
  text:
    nb: Send et bilde av måleren der nummer, stand og plassering er synlig.
    nn: Send eit bilete av målaren der nummer, stand og plassering er synlege.
    en: Send a photo of the meter that shows its number, reading and position.

item-work-photos:
  types: [PALEGG, PLUG, SLAM]
  code: missing_document
  reason: missing
  target: photos
  in_checklist: true
  title: {nb: Bilder fra stedet, nn: Bilete frå staden, en: Photos of the site}
  text:
    nb: Send bilder som viser ledningen og stedet for arbeidet, med et fast punkt i bildet.
    nn: Send bilete som viser leidningen og staden for arbeidet, med eit fast punkt i biletet.
    en: Send photos of the pipe and the work site, with a fixed point in view.

item-survey:
  types: [PALEGG, PLUG]
  code: missing_document
  reason: missing
  target: survey
  in_checklist: true
  title: {nb: Innmåling, nn: Innmåling, en: Survey}
  text:
    nb: Send innmåling av ledningen med koordinater og høyder.
    nn: Send innmåling av leidningen med koordinatar og høgder.
    en: Send a survey of the pipe with coordinates and heights.

item-emptying-receipt:
  code: missing_document
  reason: missing
  target: emptying_receipt
  in_checklist: true
  title: {nb: Kvittering for tømming, nn: Kvittering for tømming, en: Receipt for emptying}
  text:
    nb: Send kvittering for at slamavskilleren er tømt.
    nn: Send kvittering for at slamavskiljaren er tømd.
    en: Send the receipt for emptying the septic tank.

item-profiles:
  code: replace_document
  reason: incomplete
  target: profiles
  in_checklist: true
  title: {nb: Lengdeprofiler, nn: Lengdeprofilar, en: Longitudinal profiles}
  text:
    nb: Send lengdeprofiler som viser fall, overdekning, kummer og kryssende ledninger.
    nn: Send lengdeprofilar som viser fall, overdekning, kummar og kryssande leidningar.
    en: Send longitudinal profiles that show gradient, cover, manholes and crossing pipes.

item-manholes:
  code: missing_document
  reason: missing
  target: manhole_drawings
  in_checklist: true
  title: {nb: Kumtegninger, nn: Kumteikningar, en: Manhole drawings}
  text:
    nb: Send tegning av hver kum, med armatur og forankring.
    nn: Send teikning av kvar kum, med armatur og forankring.
    en: Send a drawing of each manhole, with fittings and anchoring.

item-hydraulics:
  code: missing_document
  reason: missing
  target: hydraulic_calculation
  in_checklist: true
  title: {nb: Hydraulisk beregning, nn: Hydraulisk utrekning, en: Hydraulic calculation}
  text:
    nb: Send en hydraulisk beregning som viser vannmengde og trykk ved tilknytningspunktet.
    nn: Send ei hydraulisk utrekning som viser vassmengd og trykk ved tilknytingspunktet.
    en: Send a hydraulic calculation of flow and pressure at the connection point.

item-connection-point:
  code: replace_document
  reason: incomplete
  target: connection_point
  in_checklist: true
  title: {nb: Tilkoblingspunkt, nn: Tilkoplingspunkt, en: Connection point}
  text:
    nb: Send en tegning som viser tilkoblingspunktet, vannmåleren og sikringen mot tilbakestrømning.
    nn: Send ei teikning som viser tilkoplingspunktet, vassmålaren og sikringa mot tilbakestrøyming.
    en: Send a drawing of the connection point, the water meter and the backflow protection.

item-oil-sizing:
  code: replace_document
  reason: not_to_norm
  target: sizing
  in_checklist: true
  title: {nb: Dimensjonering av oljeutskiller, nn: Dimensjonering av oljeutskiljar, en: Sizing of the oil separator}
  text:
    nb: Send dimensjonering av oljeutskilleren og sandfanget etter NS-EN 858.
    nn: Send dimensjonering av oljeutskiljaren og sandfanget etter NS-EN 858.
    en: Send the sizing of the oil separator and sand trap under NS-EN 858.

item-grease-sizing:
  code: replace_document
  reason: not_to_norm
  target: sizing_equipment
  in_checklist: true
  title: {nb: Dimensjonering av fettutskiller, nn: Dimensjonering av feittutskiljar, en: Sizing of the grease separator}
  text:
    nb: Send dimensjonering etter NS-EN 1825 som tar med alt kjøkkenutstyr som er koblet til utskilleren.
    nn: Send dimensjonering etter NS-EN 1825 som tek med alt kjøkenutstyr som er kopla til utskiljaren.
    en: Send a sizing under NS-EN 1825 that includes all kitchen equipment connected to the separator.

item-separator-manual:
  code: replace_document
  reason: incomplete
  target: separator_fdv
  in_checklist: true
  title: {nb: FDV for utskilleren, nn: FDV for utskiljaren, en: Manual for the separator}
  text:
    nb: Send FDV-dokumentasjon for den modellen og størrelsen som skal monteres.
    nn: Send FDV-dokumentasjon for den modellen og storleiken som skal monterast.
    en: Send the operating and maintenance manual for the model and size to be installed.

item-emptying-agreement:
  code: missing_document
  reason: missing
  target: emptying_agreement
  in_checklist: true
  title: {nb: Tømmeavtale, nn: Tømmeavtale, en: Emptying agreement}
  text:
    nb: Send en underskrevet avtale om tømming av utskilleren.
    nn: Send ein underskriven avtale om tømming av utskiljaren.
    en: Send a signed agreement on emptying the separator.

item-neighbours:
  code: replace_document
  reason: incomplete
  target: neighbour_notice
  in_checklist: true
  title: {nb: Nabovarsel, nn: Nabovarsel, en: Notice to neighbours}
  text:
    nb: Dokumenter at alle berørte er varslet, og legg ved merknadene som har kommet.
    nn: Dokumenter at alle det gjeld, er varsla, og legg ved merknadene som har kome.
    en: Show that everyone affected has been notified, and enclose their comments.

item-treatment:
  code: replace_document
  reason: incomplete
  target: treatment_documentation
  in_checklist: true
  title: {nb: Dokumentasjon av rensegrad, nn: Dokumentasjon av reinsegrad, en: Proof of treatment level}
  text:
    nb: Dokumenter at anlegget oppfyller rensekravene for området.
    nn: Dokumenter at anlegget oppfyller reinsekrava for området.
    en: Show that the plant meets the treatment requirements for the area.

item-floor-plans:
  code: replace_document
  reason: incomplete
  target: floor_plans
  in_checklist: true
  title: {nb: Plantegninger, nn: Planteikningar, en: Floor plans}
  text:
    nb: Send plantegninger som viser alle sluk og tappesteder før og etter endringen.
    nn: Send planteikningar som viser alle sluk og tappestader før og etter endringa.
    en: Send floor plans that show all drains and taps before and after the change.

item-division-map:
  code: replace_document
  reason: incomplete
  target: division_map
  in_checklist: true
  title: {nb: Delingskart, nn: Delingskart, en: Subdivision map}
  text:
    nb: Send et kart som viser de nye grensene, og hvordan hver parsell får vann og avløp.
    nn: Send eit kart som viser dei nye grensene, og korleis kvar parsell får vatn og avløp.
    en: Send a map of the new boundaries that shows how each parcel gets water and sewerage.

item-alternative:
  types: [DISP]
  code: correct_field
  reason: incomplete
  target: alternative
  in_checklist: true
  title: {nb: Likeverdig løsning, nn: Likeverdig løysing, en: Equivalent solution}
  text:
    nb: Forklar hvordan løsningen gir like god sikkerhet og levetid som kravet dere søker unntak fra.
    nn: Forklar korleis løysinga gir like god tryggleik og levetid som kravet de søkjer unntak frå.
    en: Explain how the solution is as safe and durable as the requirement you want to be exempt from.

item-revised-plans:
  code: replace_document
  reason: incomplete
  target: revised_plans
  in_checklist: true
  title: {nb: Reviderte tegninger, nn: Reviderte teikningar, en: Revised drawings}
  text:
    nb: Send tegninger der endringene er merket, med revisjonsdato.
    nn: Send teikningar der endringane er merkte, med revisjonsdato.
    en: Send drawings with the changes marked and the date of revision.

item-vehicle-backflow:
  code: replace_document
  reason: incomplete
  target: backflow_documentation
  in_checklist: true
  title: {nb: Sikring på kjøretøyet, nn: Sikring på køyretøyet, en: Protection on the vehicle}
  text:
    nb: Dokumenter sikringen mot tilbakestrømning for hvert kjøretøy som skal fylle vann.
    nn: Dokumenter sikringa mot tilbakestrøyming for kvart køyretøy som skal fylle vatn.
    en: Document the backflow protection of each vehicle that will draw water.

item-map-need:
  types: [VAKART]
  code: correct_field
  reason: incomplete
  target: need
  in_checklist: true
  title: {nb: Saklig behov, nn: Sakleg behov, en: Legitimate need}
  text:
    nb: Forklar hva ledningskartet skal brukes til, og hvem dere utfører oppdraget for.
    nn: Forklar kva leidningskartet skal brukast til, og kven de utfører oppdraget for.
    en: Explain what the pipe map will be used for, and who your client is.

item-supplement:
  types: [ETTER]
  code: clarify
  reason: incomplete
  in_checklist: true
  title: {nb: Hva ettersendingen gjelder, nn: Kva ettersendinga gjeld, en: What the supplement concerns}
  text:
    nb: Forklar hva hvert vedlegg gjelder, og om det erstatter noe dere har sendt før.
    nn: Forklar kva kvart vedlegg gjeld, og om det erstattar noko de har sendt før.
    en: Explain what each attachment concerns, and whether it replaces something sent earlier.

item-power-of-attorney:
  code: missing_document
  reason: missing
  target: power_of_attorney
  in_checklist: true
  title: {nb: Fullmakt, nn: Fullmakt, en: Power of attorney}
  text:
    nb: Send en skriftlig fullmakt fra den dere klager på vegne av.
    nn: Send ei skriftleg fullmakt frå den de klagar på vegner av.
    en: Send a written power of attorney from the party on whose behalf you appeal.

item-owner:
  code: correct_field
  reason: contradicts
  target: owner_name
  title: {nb: Eier, nn: Eigar, en: Owner}
  text:
    nb: "{tiltakshaver} står ikke som eier av eiendommen. Oppgi riktig eier, eller send fullmakt."
    nn: "{tiltakshaver} står ikkje som eigar av eigedomen. Gi opp rett eigar, eller send fullmakt."
    en: "{tiltakshaver} is not the registered owner. Name the owner, or send a power of attorney."

item-illegible:
  code: replace_document
  reason: illegible
  title: {nb: Uleselig vedlegg, nn: Uleseleg vedlegg, en: Illegible attachment}
  text:
    nb: Vi kan ikke lese vedlegget. Send det på nytt som PDF, i full størrelse.
    nn: Vi kan ikkje lese vedlegget. Send det på nytt som PDF, i full storleik.
    en: We cannot read the attachment. Send it again as a full-size PDF.

item-fee:
  code: fee
  reason: missing
  title: {nb: Ubetalt gebyr, nn: Ubetalt gebyr, en: Unpaid fee}
  text:
    nb: Gebyret for sak {saksnummer} er ikke betalt. Send kvittering når det er gjort.
    nn: Gebyret for sak {saksnummer} er ikkje betalt. Send kvittering når det er gjort.
    en: The fee for case {saksnummer} has not been paid. Send the receipt when it has.
