report:
  title: Rapport om saksbehandlinga
  menu: Rapportar
  lead: '{utility}, frå {since} til og med {until}. Laga {today}.'
  summary: Halvparten av sakene fekk svar innan {median}, og ni av ti innan {p90}. I snitt låg ei sak {utility} dagar hos vassverket og {firm} dagar hos føretaket.
  days:
    one: éin dag
    other: '{count} dagar'
  twelve_months: Siste tolv månader
  this_year: Hittil i år
  last_year: I fjor
  download: Last ned rekneark
  print: Skriv ut
  months: jan feb mar apr mai jun jul aug sep okt nov des
  chart: 'Stolpediagram: {title}. Tala står i tabellen som følgjer.'
  none: Ingenting å telje.
  total: Totalt
  table: Tabell
  row: Rad
  no_zone: Inga sone
  unassigned: Ikkje fordelt
  erased: Sletta brukar
  aged: '{first}–{last} dagar'
  older: Over {days} dagar
  incidents_unavailable: Tala for hendingar er ikkje tilgjengelege no. Resten av rapporten er fullstendig. Prøv igjen om litt.
  chapter:
    cases: Saker og behandlingstid
    backlog: Restanse per {today}
    orders: Bestillingar
    incidents: Hendingar
  section:
    volumes: Saker inn og ut
    times: Behandlingstid per månad
    deadlines: Svar innan fristen
    types: Behandlingstid per sakstype
    split: Tid hos vassverket og hos føretaket
    age: Restanse etter alder
    zone: Restanse per sone
    person: Restanse per saksbehandlar
    orders: Bestillingar per type arbeid
    incidents: Hendingar per månad
    severity: Hendingar etter alvor
  group:
    month: Saker per månad
    type: Saker per sakstype
    age: Restanse etter alder
    zone: Restanse per sone
    person: Restanse per saksbehandlar
    order: Bestillingar
    incident_month: Hendingar per månad
    severity: Hendingar etter alvor
  heading:
    month: Månad
    type: Sakstype
    age: Alder
    zone: Sone
    person: Saksbehandlar
    order: Arbeid
    incident_month: Månad
    severity: Alvor
  measure:
    received: Mottekne
    answered: Svarte på
    unanswered: Trekte eller avslutta utan svar
    median_days: Median (dagar)
    p90_days: 9 av 10 innan (dagar)
    utility_median_days: Hos vassverket, median (dagar)
    utility_p90_days: Hos vassverket, 9 av 10 (dagar)
    utility_mean_days: Hos vassverket, snitt (dagar)
    firm_mean_days: Hos føretaket, snitt (dagar)
    within_deadline: Innan fristen
    after_deadline: Etter fristen
    within_deadline_share: Innan fristen (%)
    cases: Saker i restanse
    with_utility: Hos vassverket
    not_overdue: Hos vassverket, innan fristen
    overdue: Over fristen
    with_firm: Hos føretaket
    oldest_days: Eldste (dagar)
    placed: Bestilte
    urgent: Akutte
    carried_out: Utførte
    open: Opne
    called_off: Avbestilte eller avviste
    wasted_trips: Bomturar
    median_days_to_work: Ventetid, median (dagar)
    incidents: Hendingar
    median_minutes_to_taken: Tekne av vakta, median (min)
    p90_minutes_to_taken: Tekne av vakta, 9 av 10 (min)
  definitions: Slik er tala rekna ut
  defined:
    volumes: Ei sak er svart på når ho har fått vedtak eller fråsegn, eller er teken til etterretning. Ei sak som blir behandla på nytt, blir talt på nytt. Saker som vart ferdige i eit tidlegare system, er ikkje med.
    time: Behandlingstid er kalenderdagar frå saka er motteken til ho er svart på. Svar same dag er 0 dagar. Saka blir talt i månaden ho fekk svar.
    percentiles: Medianen er tida som halvparten av sakene fekk svar innan. «9 av 10» er 90-persentilen.
    split: Tid hos føretaket går frå eit mangelbrev er sendt til alle punkta er svarte på eller fråfalne. Resten er tid hos vassverket.
    deadline: Fristen er den som galdt då saka fekk svar, med pausar og forlengingar.
    backlog: Restansen er sakene som ventar på svar den dagen rapporten er laga, uansett periode. Saker over fristen er ein del av dei som ligg hos vassverket.
    orders: Bestillingar blir talde den dagen dei vart lagde inn. Ventetida går fram til avtalt dag for utført arbeid.
    incidents: Hendingar blir talde utan prøver, falske meldingar og fleire meldingar om det same.
  download_table: Last ned tabellen
  contents: "Innhald"
