# Lists of choices shared by several form fields.
pipe_service:
  - {value: water, label: {nb: Vann, nn: Vatn, en: Water}}
  - {value: foul, label: {nb: Spillvann, nn: Spillvatn, en: Foul water}}
  - {value: storm, label: {nb: Overvann, nn: Overvatn, en: Stormwater}}
  - {value: combined, label: {nb: Avløp felles, nn: Avløp felles, en: Combined sewer}}
pipe_material:
  - {value: pe, label: {nb: PE (polyetylen), nn: PE (polyetylen), en: PE (polyethylene)}}
  - {value: pvc, label: {nb: PVC, nn: PVC, en: PVC}}
  - {value: pp, label: {nb: PP (polypropylen), nn: PP (polypropylen), en: PP (polypropylene)}}
  - {value: copper, label: {nb: Kobber, nn: Kopar, en: Copper}}
  - {value: ductile_iron, label: {nb: Duktilt støpejern, nn: Duktilt støypejern, en: Ductile iron}}
  - {value: concrete, label: {nb: Betong, nn: Betong, en: Concrete}}
  - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
building_kind:
  - {value: house, label: {nb: Enebolig, nn: Einebustad, en: Detached house}}
  - {value: small_houses, label: {nb: Småhus eller rekkehus, nn: Småhus eller rekkjehus, en: Small or terraced houses}}
  - {value: apartments, label: {nb: Leilighetsbygg, nn: Leilegheitsbygg, en: Apartment building}}
  - {value: business, label: {nb: Næringsbygg, nn: Næringsbygg, en: Commercial building}}
  - {value: public, label: {nb: Offentlig bygg, nn: Offentleg bygg, en: Public building}}
  - {value: leisure, label: {nb: Fritidsbolig, nn: Fritidsbustad, en: Holiday home}}
  - {value: other, label: {nb: Annet, nn: Anna, en: Other}}
stormwater:
  - {value: infiltration, label: {nb: Infiltrasjon, nn: Infiltrasjon, en: Infiltration}}
  - {value: open, label: {nb: Åpen løsning eller vassdrag, nn: Open løysing eller vassdrag, en: Open solution or watercourse}}
  - {value: delayed, label: {nb: Fordrøyning og påslipp, nn: Fordrøying og påslepp, en: Retention and discharge}}
  - {value: direct, label: {nb: Direkte påslipp, nn: Direkte påslepp, en: Direct discharge}}
backflow_category:
  # Fluid categories of NS-EN 1717, which classify fluids that could flow back into the water supply.
  - {value: category_3, label: {nb: Kategori 3 (husholdning), nn: Kategori 3 (hushald), en: Category 3 (household)}}
  - {value: category_4, label: {nb: "Kategori 4 (rigg, teknisk vann)", nn: "Kategori 4 (rigg, teknisk vatn)", en: "Category 4 (site huts, technical water)"}}
  - {value: category_5, label: {nb: Kategori 5 (boring), nn: Kategori 5 (boring), en: Category 5 (drilling)}}
meter_size:
  - {value: dn20, label: {nb: DN 20, nn: DN 20, en: DN 20}}
  - {value: dn25, label: {nb: DN 25, nn: DN 25, en: DN 25}}
  - {value: dn32, label: {nb: DN 32, nn: DN 32, en: DN 32}}
  - {value: dn40, label: {nb: DN 40, nn: DN 40, en: DN 40}}
  - {value: larger, label: {nb: DN 50 eller større, nn: DN 50 eller større, en: DN 50 or larger}}
firm_role:
  # Areas of responsibility in building cases that concern water and wastewater.
  - {value: sok, label: {nb: Ansvarlig søker (SØK), nn: Ansvarleg søkjar (SØK), en: Responsible applicant (SØK)}}
  - {value: pro, label: {nb: Prosjekterende (PRO), nn: Prosjekterande (PRO), en: Designer (PRO)}}
  - {value: utf, label: {nb: Utførende (UTF), nn: Utførande (UTF), en: Contractor (UTF)}}
  - {value: kon, label: {nb: Kontrollerende (KON), nn: Kontrollerande (KON), en: Inspector (KON)}}
work_class:
  # Project classes (tiltaksklasse) of the building regulations (byggesaksforskriften chapter 9).
  - {value: tk1, label: {nb: Tiltaksklasse 1, nn: Tiltaksklasse 1, en: Class 1}}
  - {value: tk2, label: {nb: Tiltaksklasse 2, nn: Tiltaksklasse 2, en: Class 2}}
  - {value: tk3, label: {nb: Tiltaksklasse 3, nn: Tiltaksklasse 3, en: Class 3}}
trench_qualifications:
  # Qualifications for outdoor work, of which one is required. Based on a municipality near Oslo; requirements vary
  # elsewhere.
  - {value: adk_plumber, label: {nb: ADK1 og svennebrev som rørlegger, nn: ADK1 og sveinebrev som røyrleggjar, en: ADK1 and journeyman's certificate as a plumber}}
  - {value: adk_machine, label: {nb: ADK1 og fagbrev som anleggsmaskinfører, nn: ADK1 og fagbrev som anleggsmaskinførar, en: ADK1 and trade certificate as a machine operator}}
  - {value: adk_roads, label: {nb: ADK1 og fagbrev i vei og anlegg, nn: ADK1 og fagbrev i veg og anlegg, en: ADK1 and trade certificate in road and construction work}}
indoor_qualifications:
  - {value: plumber, label: {nb: Svennebrev som rørlegger, nn: Sveinebrev som røyrleggjar, en: Journeyman's certificate as a plumber}}
manhole_kind:
  - {value: water, label: {nb: Vannkum, nn: Vasskum, en: Water}}
  - {value: foul, label: {nb: Spillvannskum, nn: Spillvasskum, en: Foul water}}
  - {value: storm, label: {nb: Overvannskum, nn: Overvasskum, en: Stormwater}}
  - {value: sandtrap, label: {nb: Sandfangskum, nn: Sandfangskum, en: Sand trap}}
  - {value: sampling, label: {nb: Prøvetakingskum, nn: Prøvetakingskum, en: Sampling}}
  - {value: other, label: {nb: Annen kum, nn: Annan kum, en: Other}}
appeal_body:
  # Appeal bodies: the municipality's appeals board under municipal regulations and chapters 12 and 15 of the pollution
  # regulations, and the county governor under their chapter 15A (section 41-5).
  - {value: municipal, label: {nb: Kommunens klagenemnd, nn: Klagenemnda i kommunen, en: The municipality's appeals board}}
  - {value: county_governor, label: {nb: Statsforvalteren, nn: Statsforvaltaren, en: The county governor}}
meter_place:
  - {value: basement, label: {nb: Kjeller, nn: Kjellar, en: Basement}}
  - {value: technical_room, label: {nb: Teknisk rom, nn: Teknisk rom, en: Technical room}}
  - {value: manhole, label: {nb: Målerkum, nn: Målarkum, en: Meter manhole}}
  - {value: other, label: {nb: Annet sted, nn: Annan stad, en: Elsewhere}}
