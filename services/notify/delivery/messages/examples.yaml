# Fictional values of realistic length for message previews: one for all languages, or one per language.
details: {nb: Bruk bare tegningene som står øverst på saken., nn: Bruk berre teikningane som står øvst på saka., en: Use only the drawings at the top of the case.}
rule: Bytte av vanlig vannmåler
version: "2"
unit: Drift
absent: Grete Godkjenner
address: ny@rorlegger.example
advice: {nb: Tapp kaldt vann til det er klart., nn: Tapp kaldt vatn til det er klart., en: Let cold water run until it is clear.}
answer: {nb: takket ja, nn: takka ja, en: said yes}
appeal: {nb: Dere kan klage på vedtaket til og med 3. april., nn: De kan klage på vedtaket til og med 3. april., en: You can appeal until 3 April.}
at: {nb: 12. mars kl. 10.15, nn: 12. mars kl. 10.15, en: 12 March at 10:15}
before: {nb: torsdag 12. mars 08.00–12.00, nn: torsdag 12. mars 08.00–12.00, en: "Thursday 12 March 08:00–12:00"}
blocks: {nb: nye saker og ettersendinger, nn: nye saker og ettersendingar, en: new cases and supplements}
by: Siri Saksbehandler
case: {nb: sak VA-2026-000123, nn: sak VA-2026-000123, en: case VA-2026-000123}
certificate: "4711"
closes: {nb: 17. april, nn: 17. april, en: 17 April}
code: "123456"
completeness: {nb: Alle punktene er besvart., nn: Alle punkta er svara på., en: All items are answered.}
count: "3"
host: ordre.example
created_by: Ada Rørvik
customer: Kari Kunde
day: {nb: 20. mars, nn: 20. mars, en: 20 March}
description: {nb: Vann spruter opp av asfalten., nn: Vatn sprutar opp av asfalten., en: Water comes up through the road.}
device: {nb: Chrome på Windows, nn: Chrome på Windows, en: Chrome on Windows}
due: {nb: til og med 20. mars, nn: til og med 20. mars, en: until 20 March}
duty: {nb: Årlig kontroll av fettutskiller, nn: Årleg kontroll av feittutskiljar, en: Yearly control of the grease separator}
ends: {nb: 13. mars kl. 08.00, nn: 13. mars kl. 08.00, en: 13 March at 08:00}
expected: {nb: Vi regner med å ha behandlet saken innen 9. april., nn: Vi reknar med å ha behandla saka innan 9. april., en: We expect to have handled the case by 9 April.}
expires_at: {nb: 1. juni kl. 12.00, nn: 1. juni kl. 12.00, en: 1 June at 12:00}
filename: situasjonsplan.pdf
firm: Fjordby Rør AS
former: Nordre Rørservice AS
pending: Vannet er stengt nå.
gone: Nordre Rørservice AS
gone_orgnr: 314 007 913
in_return: ""
effects: {nb: Du har vakten fra 12. mars kl. 08.00 til 13. mars kl. 08.00., nn: Du har vakta frå 12. mars kl. 08.00 til 13. mars kl. 08.00., en: You have the shift from 12 March at 08:00 to 13 March at 08:00.}
inviter: Ada Rørvik
items: {nb: 1. Vis hvor ledningen går., nn: 1. Vis kvar leidningen går., en: 1. Show where the pipe runs.}
kind: {nb: Stenge vann, nn: Stengje vatn, en: Shut off the water}
late: ""
lead: {nb: Vi vasker ledningene i Storgata torsdag., nn: Vi vaskar leidningane i Storgata torsdag., en: We flush the mains in Storgata on Thursday.}
left: {nb: Dere trenger ikke gjøre noe nå., nn: De treng ikkje gjere noko no., en: You need not do anything now.}
left_out: "– kumkort.pdf"
line: {nb: vakt, nn: vakt, en: on call}
link: https://vann.example/saker/0192ab
missing: {nb: To deler mangler., nn: To delar manglar., en: Two parts are missing.}
more: {nb: 2 meldinger til, nn: 2 meldingar til, en: 2 more reports}
name: {nb: Regnskapssystemet, nn: Rekneskapssystemet, en: The accounting system}
note: ""
now: {nb: Den blir behandlet på nytt., nn: Ho blir handsama på nytt., en: It is handled anew.}
number: VA-2026-000123
order: B-2026-000045
orgnr: 311 153 056
outcome: {nb: godkjent med vilkår, nn: godkjend med vilkår, en: approved with conditions}
parts: {nb: "– Kumkort: Målene mangler.", nn: "– Kumkort: Måla manglar.", en: "– Manhole card: The measures are missing."}
phone: "+47 90 00 00 01"
own_reference: Ordre 4471
place: Storgata 14, gnr. 164 bnr. 123
plan:
  nb: Vannet settes på igjen torsdag 12. mars 12.00–14.30. Dere må varsle de berørte.
  nn: Vatnet blir sett på att torsdag 12. mars 12.00–14.30. De må varsle dei det gjeld.
  en: "The water is turned back on Thursday 12 March 12:00–14:30. You must notify those affected."
professions: {nb: rørlegger og entreprenør, nn: røyrleggjar og entreprenør, en: plumber and contractor}
question: "Kommer dere innom nye krav til innmåling?"
duties:
  nb: "Dette gjenstår: Måleren leveres tilbake. Fristen er 15. mars 2027."
  nn: "Dette står att: Målaren blir levert tilbake. Fristen er 15. mars 2027."
  en: "Still to do: The meter is returned. Due by 15 March 2027."
reason: {nb: Gravingen er utsatt., nn: Gravinga er utsett., en: The digging is put off.}
received: {nb: 12. mars kl. 10.15, nn: 12. mars kl. 10.15, en: 12 March at 10:15}
reference: A-7K3M9Q
reporter: Kari Forbi
said: {nb: Du har hendelsen., nn: Du har hendinga., en: The incident is yours.}
senders: {nb: Godkjente rørleggerforetak., nn: Godkjende røyrleggjarføretak., en: Approved plumbing firms.}
setting: SMTP_PASSWORD
severity: {nb: KRITISK, nn: KRITISK, en: CRITICAL}
starts: {nb: 12. mars kl. 16.00, nn: 12. mars kl. 16.00, en: 12 March at 16:00}
step: {nb: sendt til klageorganet, nn: send til klageorganet, en: sent to the appeal body}
stop_link: https://vann.example/nyheter/avslutt/abc
title: {nb: Rørleggerbevis, nn: Røyrleggjarbevis, en: Plumber's certificate}
token: abc
type: {nb: Rørleggermelding, nn: Røyrleggjarmelding, en: Plumber's notice}
until: {nb: 12. mars kl. 10.30, nn: 12. mars kl. 10.30, en: 12 March at 10:30}
wanted: Fjordby Rør og Varme AS
what: {nb: Rollen din er endret., nn: Rolla di er endra., en: Your role has changed.}
when: {nb: "tirsdag 7. mars 08.00–11.00", nn: "tysdag 7. mars 08.00–11.00", en: "Tuesday 7 March 08:00–11:00"}
why: {nb: Saken er avsluttet., nn: Saka er avslutta., en: The case is closed.}
window: {nb: torsdag 12. mars 08.00–12.00, nn: torsdag 12. mars 08.00–12.00, en: "Thursday 12 March 08:00–12:00"}
completion_letter:
  nb: "Ferdigbrevet kan dere gi til kunden: https://portal.example/ferdigbrev"
  nn: "Ferdigbrevet kan de gje til kunden: https://portal.example/ferdigbrev"
  en: "You can give the completion letter to the customer: https://portal.example/ferdigbrev"
deadline: {nb: Svar senest 20. mars., nn: Svar seinast 20. mars., en: Reply by 20 March.}
settled: {nb: er avslått, nn: er avslått, en: was refused}
time_limit: {nb: svarfristen på mangelbrevet, nn: svarfristen på mangelbrevet, en: the reply deadline of the deficiency letter}
section: "12-5"
answer_by: {nb: 20. mars, nn: 20. mars, en: 20 March}
next_step: {nb: Frist for utbedring er 20. mars., nn: Frist for utbetring er 20. mars., en: The repair is due on 20 March.}
