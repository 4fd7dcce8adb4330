# Permit obligations. A case type lists its obligations under `work`, with when each is due and for which form answers
# it applies.
separator_report:
  kind: ANNET
  number: {nb: Antall tømminger det siste året, nn: Talet på tømmingar det siste året, en: Times emptied in the last year}
  label: {nb: Årsrapport for utskilleren, nn: Årsrapport for utskiljaren, en: Yearly report on the separator}
  help:
    nb: Skriv når den ble tømt, og om noe var galt. Legg ved kvitteringer og analyser.
    nn: Skriv når han vart tømd, og om noko var gale. Legg ved kvitteringar og analysar.
    en: Say when it was emptied, and whether anything was wrong. Attach receipts and analyses.
separator_control:
  kind: ANNET
  label: {nb: Kontroll av utskilleren, nn: Kontroll av utskiljaren, en: Control of the separator}
  help:
    nb: En uavhengig fagkyndig tømmer og kontrollerer den hvert femte år. Legg ved rapporten.
    nn: Ein uavhengig fagkunnig tømmer og kontrollerer han kvart femte år. Legg ved rapporten.
    en: An independent expert empties and inspects it every fifth year. Attach the report.
meter_returned:
  number: {nb: Siste avlesning (m³), nn: Siste avlesing (m³), en: Last reading (m³)}
  label: {nb: Måleren leveres tilbake, nn: Målaren blir levert tilbake, en: The meter is returned}
  help:
    nb: Lever måleren til vannverket. Skriv målernummeret og når den ble levert.
    nn: Lever målaren til vassverket. Skriv målarnummeret og når han vart levert.
    en: Hand the meter in to the utility. Write its number and when it was handed in.
connection_ended:
  is_the_work: true
  kind: FOTO
  label: {nb: Den midlertidige tilknytningen avsluttes, nn: Den mellombelse tilknytinga blir avslutta, en: The temporary connection is ended}
  help:
    nb: Koble fra og plugg ledningene. Skriv når det ble gjort, og legg ved bilde. Trenger dere den lenger, send en ny søknad.
    nn: Kople frå og plugg leidningane. Skriv når det vart gjort, og legg ved bilete. Treng de ho lenger, send ein ny søknad.
    en: Disconnect and plug the pipes. Say when it was done, and attach a photo. If you need it longer, apply anew.
digging_permit:
  label: {nb: Gravetillatelse i ettertid, nn: Graveløyve i ettertid, en: Digging permit afterwards}
  help:
    nb: Hastearbeid i vei eller park kan starte etter muntlig melding. Søk kommunen om gravetillatelse etterpå, og skriv saksnummeret her. Ble det ikke gravd der, skriv det.
    nn: Hastearbeid i veg eller park kan starte etter munnleg melding. Søk kommunen om graveløyve etterpå, og skriv saksnummeret her. Vart det ikkje grave der, skriv det.
    en: Urgent work in a road or park may start after a call. Apply to the municipality for a digging permit afterwards, and write its case number here. If you did not dig there, say so.
meter_fitted:
  is_the_work: true
  label: {nb: Måleren monteres, nn: Målaren blir montert, en: The meter is fitted}
  help:
    nb: Oppgi målernummeret på saken, og meld arbeidet ferdig. Blir måleren ikke montert innen fristen, må den leveres tilbake.
    nn: Oppgi målarnummeret på saka, og meld arbeidet ferdig. Blir målaren ikkje montert innan fristen, må han leverast tilbake.
    en: Give the meter's number on the case, and report the work complete. A meter that is not fitted in time must be returned.
loaned_meter_returned:
  outlives_permit: true
  label: {nb: Byggevannmåleren leveres tilbake, nn: Byggjevassmålaren blir levert tilbake, en: The building water meter is returned}
  help:
    nb: Lever måleren til vannverket, og send en melding om vannmåler med «Innlevering av måler» og siste avlesning. Skriv saksnummeret til den meldingen her.
    nn: Lever målaren til vassverket, og send ei melding om vassmålar med «Innlevering av målar» og siste avlesing. Skriv saksnummeret til den meldinga her.
    en: Hand the meter in, and send a water meter notice with “Return” and the last reading. Write that notice's case number here.
emptying_agreement:
  kind: TOMMEAVTALE
  label: {nb: Tømmeavtale ettersendes, nn: Tømmeavtale blir ettersend, en: The emptying agreement is sent}
  help:
    nb: Legg ved avtalen med et godkjent tømmefirma.
    nn: Legg ved avtalen med eit godkjent tømmefirma.
    en: Attach the agreement with an approved emptying firm.
