# The shipped conditions, by id. An id never changes: a utility's edit or retirement refers to it.

condition-norm:
  types: [FORH, FORH-BRUK, FORH-DEL, HOVED, MIDL, PLUG, REV, RORM, SAN, SLAM, SPRI, VMAL]
  title: {nb: Utførelse etter VA-normen, nn: Utføring etter VA-norma, en: Work to the VA norm}
  text:
    nb: Arbeidet skal utføres etter kommunens VA-norm og abonnementsvilkår.
    nn: Arbeidet skal utførast etter VA-norma og abonnementsvilkåra til kommunen.
    en: The work must comply with the municipality's VA norm and subscription terms.

condition-changes:
  title: {nb: Endringer skal godkjennes, nn: Endringar skal godkjennast, en: Changes need approval}
  text:
    nb: Endringer i planene skal være godkjent av oss før de utføres.
    nn: Endringar i planane skal vere godkjende av oss før dei blir utførte.
    en: We must approve any change to the plans before it is carried out.

condition-public-network:
  types: [HOVED, MIDL, PLUG, RORM, SAN, SPRI]
  title: {nb: Arbeid på offentlig nett, nn: Arbeid på offentleg nett, en: Work on the public network}
  text:
    nb: Stenging av og tilknytning til offentlig ledning skal bestilles hos oss.
    nn: Stenging av og tilknyting til offentleg leidning skal bestillast hos oss.
    en: Order any shut-off of, or connection to, a public main from us.

condition-survey:
  types: [HOVED, RORM, SAN, SLAM, SPRI]
  documented: true
  title: {nb: Innmåling i åpen grøft, nn: Innmåling i open grøft, en: Survey in the open trench}
  text:
    nb: Ledningene skal måles inn og fotograferes før grøfta fylles igjen.
    nn: Leidningane skal målast inn og fotograferast før grøfta blir fylt att.
    en: The pipes must be surveyed and photographed before the trench is backfilled.

condition-testing:
  types: [HOVED, SAN, SPRI]
  documented: true
  title: {nb: Trykkprøving og desinfeksjon, nn: Trykkprøving og desinfeksjon, en: Pressure test and disinfection}
  text:
    nb: Vannledningen skal trykkprøves og desinfiseres før den tas i bruk.
    nn: Vassleidningen skal trykkprøvast og desinfiserast før han blir teken i bruk.
    en: The water pipe must be pressure tested and disinfected before use.

condition-plugging:
  types: [PLUG, RORM, SAN]
  documented: true
  title: {nb: Plugging av gammel ledning, nn: Plugging av gammal leidning, en: Plugging the old pipe}
  text:
    nb: Stikkledning som tas ut av bruk, skal plugges ved hovedledningen.
    nn: Stikkleidning som blir teken ut av bruk, skal pluggast ved hovudleidningen.
    en: A service pipe that is taken out of use must be plugged at the main.

condition-backflow:
  types: [MIDL, RORM, SAN, SPRI, VANNPOST]
  documented: true
  title: {nb: Sikring mot tilbakestrømning, nn: Sikring mot tilbakestrøyming, en: Backflow protection}
  text:
    nb: Anlegget skal sikres mot tilbakestrømning etter NS-EN 1717.
    nn: Anlegget skal sikrast mot tilbakestrøyming etter NS-EN 1717.
    en: The installation must have backflow protection under NS-EN 1717.

condition-stormwater:
  types: [FORH, FORH-BRUK, FORH-DEL, HOVED, SAN]
  title: {nb: Overvann på egen grunn, nn: Overvatn på eigen grunn, en: Stormwater on site}
  text:
    nb: Overvann skal håndteres på egen grunn og ikke føres til spillvannsledningen.
    nn: Overvatn skal handterast på eigen grunn og ikkje førast til spillvassleidningen.
    en: Stormwater must be handled on site and not led to the foul sewer.

condition-temporary:
  types: [MIDL, VANNPOST]
  title: {nb: Sluttdato, nn: Sluttdato, en: End date}
  text:
    nb: Tillatelsen gjelder til og med {svar.planned_end}.
    nn: Løyvet gjeld til og med {svar.planned_end}.
    en: The permit is valid up to and including {svar.planned_end}.

condition-separator:
  types: [PASL-FETT, PASL-OLJE]
  title: {nb: Tømming og kontroll, nn: Tømming og kontroll, en: Emptying and inspection}
  text:
    nb: "{tiltakshaver} skal sørge for at utskilleren tømmes og kontrolleres etter tømmeavtalen."
    nn: "{tiltakshaver} skal sørgje for at utskiljaren blir tømd og kontrollert etter tømmeavtalen."
    en: "{tiltakshaver} must have the separator emptied and inspected as the emptying agreement states."

condition-sampling:
  types: [PASL-FETT, PASL-OLJE, UTSL]
  documented: true
  title: {nb: Prøvetaking, nn: Prøvetaking, en: Sampling}
  text:
    nb: Anlegget skal ha et lett tilgjengelig punkt for prøvetaking av utløpsvannet.
    nn: Anlegget skal ha eit lett tilgjengeleg punkt for prøvetaking av utløpsvatnet.
    en: The installation must have an accessible point for sampling the effluent.

condition-service:
  types: [UTSL]
  documented: true
  title: {nb: Serviceavtale, nn: Serviceavtale, en: Service agreement}
  text:
    nb: Det skal inngås avtale om drift og service før anlegget tas i bruk.
    nn: Det skal gjerast avtale om drift og service før anlegget blir teke i bruk.
    en: An operation and service agreement must be in place before the plant is used.

condition-meter:
  types: [MIDL, RORM, SAN, VMAL]
  title: {nb: Plassering av vannmåler, nn: Plassering av vassmålar, en: Position of the water meter}
  text:
    nb: Vannmåleren skal stå frostfritt, foran første tappested og lett tilgjengelig for avlesning.
    nn: Vassmålaren skal stå frostfritt, før første tappestad og lett tilgjengeleg for avlesing.
    en: The water meter must be frost-free, ahead of the first tap and easy to read.
