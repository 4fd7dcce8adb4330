report:
  title: Statistikk
  menu: Statistikk
  lead: '{utility}, frå {since} til og med {until}. Laga {today}.'
  stages: Kvar går tida?
  stages_lead: Dagar i snitt per sak som har fått svar. Trykk på eit tal for å sjå sakene.
  key_figures: Nøkkeltal
  key_figure: Saker
  this_period: Perioden
  year_before: Året før
  mean_days: '{days} dagar'
  in_cases: (i {number} av {of} saker)
  figure:
    untaken: Ventar på å bli teken
    handling: Under behandling
    firm: Ventar på føretaket
    opinion: Ventar på fråsegn
    approval: Ventar på godkjenning
    received: Mottekne
    answered: Svarte på
    after_deadline: Svarte på etter fristen
    backlog: Restanse ved slutten av perioden
  all_chapters: Alt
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
    saker: Saker
    restanse: Restanse i dag
    mangler: Manglar
    bestillinger: Bestillingar
    hendelser: Hendingar
  section:
    months: Behandlingstid per månad
    types: Behandlingstid per sakstype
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
    stage: Tid per fase
  heading:
    stage: Fase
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
    median_minutes_to_water_off: Til vatnet var stengt, median (min)
    median_minutes_without_water: Utan vatn, median (min)
    mean_days: Tid i fasen, snitt (dagar)
    in_stage: Saker innom fasen
  definitions: Slik er tala rekna ut
  defined:
    volumes: Ei sak er svart på når ho har fått vedtak eller fråsegn, eller er teken til etterretning. Ei sak som blir behandla på nytt, blir talt på nytt, men står berre éin gong i lista. Saker som vart ferdige i eit tidlegare system, er ikkje med.
    time: Behandlingstid er kalenderdagar frå saka er motteken til ho er svart på. Svar same dag er 0 dagar. Saka blir talt i månaden ho fekk svar.
    percentiles: Medianen er tida som halvparten av sakene fekk svar innan. «9 av 10» er 90-persentilen.
    stages: Kvar dag blir talt i éin fase. Saka ventar på føretaket frå eit mangelbrev er sendt til alle punkta er svarte på eller fråfalne, og på godkjenning medan eit forslag ligg hos godkjennaren. Elles ventar ho på fråsegn så lenge ein førespurnad står utan svar. Talet i parentes er sakene som låg minst éin dag i fasen.
    deadline: Fristen er den som galdt då saka fekk svar, med pausar og forlengingar.
    backlog: Restansen er sakene som er mottekne og ikkje har fått svar. Saker over fristen er ein del av dei som ligg hos vassverket.
    orders: Bestillingar blir talde den dagen dei vart lagde inn. Ventetida går fram til avtalt dag for utført arbeid.
    incidents: Hendingar blir talde utan prøver, falske meldingar og fleire meldingar om det same. Tid utan vatn går frå vatnet vart stengt til det sist vart sett på.
  download_table: Last ned tabellen
  contents: "Innhald"
