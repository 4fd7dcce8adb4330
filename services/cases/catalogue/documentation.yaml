# Items of the final documentation (sluttdokumentasjon). A case type lists its items under `work` and marks those that
# are required. Based on VA-norm chapter 3.9, as most municipalities apply it.
trench_photos:
  kind: FOTO
  on_site: true
  label: {nb: Bilder av åpen grøft, nn: Bilete av open grøft, en: Photos of the open trench}
  help:
    nb: Ta bildene før grøften fylles igjen. Vis alle ledninger, skjøter og tilknytningspunktet.
    nn: Ta bileta før grøfta blir fylt att. Vis alle leidningar, skøytar og tilknytingspunktet.
    en: Take them before the trench is filled in. Show all pipes, joints and the connection point.
as_built_plan:
  kind: SITUASJONSPLAN
  label: {nb: "Situasjonsplan, som utført", nn: "Situasjonsplan, som utført", en: "Site plan, as built"}
  help:
    nb: Tegn inn ledninger, kummer og stoppekran slik de ble lagt.
    nn: Teikn inn leidningar, kummar og stoppekran slik dei vart lagde.
    en: Draw pipes, manholes and stop valve as they were laid.
survey:
  kind: INNMALING
  label: {nb: Innmåling, nn: Innmåling, en: Survey}
  help:
    nb: "SOSI, KOF eller GMI. Mål ledninger, bend, kummer og tilknytningspunkt i åpen grøft, med høyder."
    nn: "SOSI, KOF eller GMI. Mål leidningar, bend, kummar og tilknytingspunkt i open grøft, med høgder."
    en: "SOSI, KOF or GMI. Survey pipes, bends, manholes and the connection point in the open trench, with heights."
manhole_cards:
  kind: KUMKORT
  label: {nb: Kumkort, nn: Kumkort, en: Manhole cards}
  help:
    nb: Ett kort for hver kum, med skisse og bilde.
    nn: Eitt kort for kvar kum, med skisse og bilete.
    en: One card for each manhole, with a sketch and a photo.
pipe_inspection:
  kind: RORINSPEKSJON
  label: {nb: Rørinspeksjon, nn: Røyrinspeksjon, en: Pipe inspection}
  help:
    nb: Film eller rapport av alle selvfallsledninger.
    nn: Film eller rapport av alle sjølvfallsleidningar.
    en: Film or report of all gravity pipes.
pressure_test:
  kind: TRYKKPROVE
  label: {nb: Trykkprøve, nn: Trykkprøve, en: Pressure test}
  help:
    nb: Protokoll for vannledninger og trykkavløp.
    nn: Protokoll for vassleidningar og trykkavløp.
    en: Record for water pipes and pressure sewers.
tightness_test:
  kind: TETTHETSPROVE
  label: {nb: Tetthetsprøve, nn: Tettleiksprøve, en: Tightness test}
  help:
    nb: Protokoll for avløpsledninger og kummer.
    nn: Protokoll for avløpsleidningar og kummar.
    en: Record for sewers and manholes.
disinfection:
  kind: DESINFEKSJON
  label: {nb: Desinfeksjon og vannprøve, nn: Desinfeksjon og vassprøve, en: Disinfection and water sample}
  help:
    nb: Vannledningen kan ikke tas i bruk før vannprøven er godkjent.
    nn: Vassleidningen kan ikkje takast i bruk før vassprøva er godkjend.
    en: The water pipe must not be used before the water sample is approved.
quality_records:
  kind: KS_HMS
  label: {nb: KS- og HMS-dokumentasjon, nn: KS- og HMS-dokumentasjon, en: Quality and safety records}
declarations:
  kind: ERKLARING_GRUNN
  label: {nb: Tinglyste erklæringer, nn: Tinglyste erklæringar, en: Registered declarations}
  help:
    nb: Rett til å ha ledning over annen grunn, og avtaler om felles ledning.
    nn: Rett til å ha leidning over annan grunn, og avtalar om felles leidning.
    en: Right to have a pipe across other land, and agreements on shared pipes.
deviations:
  kind: AVVIK
  label: {nb: Avvik fra det som ble godkjent, nn: Avvik frå det som vart godkjent, en: Deviations from what was approved}
  help:
    nb: Legg ved når noe ble bygd annerledes enn planen viser.
    nn: Legg ved når noko vart bygd annleis enn planen viser.
    en: Attach when something was built otherwise than the plan shows.
meter_photo:
  kind: FOTO
  on_site: true
  label: {nb: Bilde av måleren, nn: Bilete av målaren, en: Photo of the meter}
  help:
    nb: Målernummer, avlesning og plombering skal synes.
    nn: Målarnummer, avlesing og plombering skal synast.
    en: Meter number, reading and seal must be visible.
plug_photo:
  kind: FOTO
  on_site: true
  label: {nb: Bilde av pluggingen, nn: Bilete av plugginga, en: Photo of the plug}
  help:
    nb: Ta bildet før grøften fylles igjen. Vis hvor det er plugget.
    nn: Ta biletet før grøfta blir fylt att. Vis kvar det er plugga.
    en: Take it before the trench is filled in. Show where it is plugged.
emptying_receipt:
  kind: TOMMEAVTALE
  label: {nb: Kvittering for tømming, nn: Kvittering for tømming, en: Receipt for the emptying}
separator_papers:
  kind: FDV
  label: {nb: FDV for utskiller og prøvetakingskum, nn: FDV for utskiljar og prøvetakingskum, en: Operation and maintenance papers of separator and sampling manhole}
emptying_agreement:
  kind: TOMMEAVTALE
  label: {nb: Tømmeavtale, nn: Tømmeavtale, en: Emptying agreement}
operating_manual:
  kind: FDV
  label: {nb: Driftsinstruks (FDV), nn: Driftsinstruks (FDV), en: Operating manual}
  help:
    nb: For pumpestasjon og fordrøyningsanlegg, med tegninger, datablad og vedlikeholdsplan.
    nn: For pumpestasjon og fordrøyingsanlegg, med teikningar, datablad og vedlikehaldsplan.
    en: For a pumping station or retention works, with drawings, data sheets and a maintenance plan.
