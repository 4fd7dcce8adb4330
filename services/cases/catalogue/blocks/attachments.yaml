# Attachment fields shared by several case types; each type selects fields with `only`.
fields:
  - name: site_plan
    type: attachment
    kind: SITUASJONSPLAN
    help:
      nb: Med bygg, terreng, ledninger, kummer og stoppekran.
      nn: Med bygg, terreng, leidningar, kummar og stoppekran.
      en: With buildings, ground, pipes, manholes and stop valve.
  - name: pipe_map
    type: attachment
    kind: LEDNINGSKART
    help:
      nb: Kart med eksisterende ledninger og arbeidet tegnet inn.
      nn: Kart med eksisterande leidningar og arbeidet teikna inn.
      en: Map with existing pipes and the work drawn in.
  - name: sketch
    type: attachment
    kind: MALSATT_SKISSE
    help:
      nb: Skisse med mål, dimensjoner, materiale og fall.
      nn: Skisse med mål, dimensjonar, materiale og fall.
      en: Sketch with measures, dimensions, material and fall.
  - name: drain_plan
    type: attachment
    kind: BUNNLEDNINGSPLAN
    help:
      nb: Ledninger under bygget, med fall og høyder.
      nn: Leidningar under bygget, med fall og høgder.
      en: Pipes under the building, with falls and levels.
  - name: stormwater_plan
    type: attachment
    kind: OVERVANNSPLAN
    help:
      nb: Flater, avrenning, fordrøyning og flomvei.
      nn: Flater, avrenning, fordrøying og flaumveg.
      en: Surfaces, run-off, retention and flood route.
  - name: stormwater_calculation
    type: attachment
    kind: BEREGNING
    label: {nb: Overvannsberegning, nn: Overvassberekning, en: Stormwater calculation}
    help:
      nb: Mengder før og etter, og volum for fordrøyning.
      nn: Mengder før og etter, og volum for fordrøying.
      en: Quantities before and after, and retention volume.
  - name: photos
    type: attachment
    kind: FOTO
    help:
      nb: Bilder av stedet og av det arbeidet gjelder.
      nn: Bilete av staden og av det arbeidet gjeld.
      en: Photos of the place and of what the work concerns.
  - name: survey
    type: attachment
    kind: INNMALING
    help:
      nb: SOSI, KOF, GMI eller GeoJSON, målt i åpen grøft med høyder.
      nn: SOSI, KOF, GMI eller GeoJSON, målt i open grøft med høgder.
      en: SOSI, KOF, GMI or GeoJSON, measured in the open trench with heights.
  - name: responsibility
    type: attachment
    kind: ANSVARSRETT
    help:
      nb: Én erklæring for hvert ansvarsområde.
      nn: Éi erklæring for kvart ansvarsområde.
      en: One declaration for each area of responsibility.
  - name: implementation_plan
    type: attachment
    kind: GJENNOMFORINGSPLAN
    help:
      nb: Viser hvem som har ansvar for hva i byggesaken.
      nn: Viser kven som har ansvar for kva i byggjesaka.
      en: Shows who answers for what in the building case.
  - name: power_of_attorney
    type: attachment
    kind: FULLMAKT
    help:
      nb: Når dere sender inn på vegne av en annen.
      nn: Når de sender inn på vegner av ein annan.
      en: When you send in on behalf of somebody else.
  - name: other_attachments
    type: attachment
    kind: ANNET
    help: {nb: Annet vi bør se., nn: Anna vi bør sjå., en: Anything else we should see.}
