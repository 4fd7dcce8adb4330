report:
  title: Statistikk
  menu: Statistikk
  lead: '{utility}, fra {since} til og med {until}. Laget {today}.'
  stages: Hvor går tiden?
  stages_lead: Dager i snitt per besvart sak. Trykk på et tall for å se sakene.
  key_figures: Nøkkeltall
  key_figure: Saker
  this_period: Perioden
  year_before: Året før
  mean_days: '{days} dager'
  in_cases: (i {number} av {of} saker)
  figure:
    untaken: Venter på å bli tatt
    handling: Under behandling
    firm: Venter på foretaket
    opinion: Venter på uttalelse
    approval: Venter på godkjenning
    received: Mottatt
    answered: Besvart
    after_deadline: Besvart etter fristen
    backlog: Restanse ved periodens slutt
  all_chapters: Alt
  twelve_months: Siste tolv måneder
  this_year: Hittil i år
  last_year: I fjor
  download: Last ned regneark
  print: Skriv ut
  months: jan feb mar apr mai jun jul aug sep okt nov des
  chart: 'Stolpediagram: {title}. Tallene står i tabellen som følger.'
  none: Ingenting å telle.
  total: Totalt
  table: Tabell
  row: Rad
  no_zone: Ingen sone
  unassigned: Ikke fordelt
  erased: Slettet bruker
  aged: '{first}–{last} dager'
  older: Over {days} dager
  incidents_unavailable: Tallene for hendelser er ikke tilgjengelige nå. Resten av rapporten er fullstendig. Prøv igjen om litt.
  chapter:
    saker: Saker
    restanse: Restanse i dag
    mangler: Mangler
    bestillinger: Bestillinger
    hendelser: Hendelser
  section:
    months: Behandlingstid per måned
    types: Behandlingstid per sakstype
    age: Restanse etter alder
    zone: Restanse per sone
    person: Restanse per saksbehandler
    orders: Bestillinger per type arbeid
    incidents: Hendelser per måned
    severity: Hendelser etter alvor
  group:
    month: Saker per måned
    type: Saker per sakstype
    age: Restanse etter alder
    zone: Restanse per sone
    person: Restanse per saksbehandler
    order: Bestillinger
    incident_month: Hendelser per måned
    severity: Hendelser etter alvor
    stage: Tid per fase
  heading:
    stage: Fase
    month: Måned
    type: Sakstype
    age: Alder
    zone: Sone
    person: Saksbehandler
    order: Arbeid
    incident_month: Måned
    severity: Alvor
  measure:
    received: Mottatt
    answered: Besvart
    unanswered: Trukket eller avsluttet uten svar
    median_days: Median (dager)
    p90_days: 9 av 10 innen (dager)
    utility_median_days: Hos vannverket, median (dager)
    utility_p90_days: Hos vannverket, 9 av 10 (dager)
    utility_mean_days: Hos vannverket, snitt (dager)
    firm_mean_days: Hos foretaket, snitt (dager)
    within_deadline: Innen fristen
    after_deadline: Etter fristen
    within_deadline_share: Innen fristen (%)
    cases: Saker i restanse
    with_utility: Hos vannverket
    not_overdue: Hos vannverket, innen fristen
    overdue: Over fristen
    with_firm: Hos foretaket
    oldest_days: Eldste (dager)
    placed: Bestilt
    urgent: Akutte
    carried_out: Utført
    open: Åpne
    called_off: Avbestilt eller avvist
    wasted_trips: Bomturer
    median_days_to_work: Ventetid, median (dager)
    incidents: Hendelser
    median_minutes_to_taken: Tatt av vakten, median (min)
    p90_minutes_to_taken: Tatt av vakten, 9 av 10 (min)
    median_minutes_to_water_off: Til vannet var stengt, median (min)
    median_minutes_without_water: Uten vann, median (min)
    mean_days: Tid i fasen, snitt (dager)
    in_stage: Saker innom fasen
  definitions: Slik er tallene regnet ut
  defined:
    volumes: En sak er besvart når den har fått vedtak eller uttalelse, eller er tatt til etterretning. En sak som behandles på nytt, telles på nytt, men står bare én gang i listen. Saker som ble ferdige i et tidligere system, er ikke med.
    time: Behandlingstid er kalenderdager fra saken er mottatt til den er besvart. Svar samme dag er 0 dager. Saken telles i måneden den ble besvart.
    percentiles: Medianen er tiden som halvparten av sakene fikk svar innen. «9 av 10» er 90-persentilen.
    stages: Hver dag telles i én fase. Saken venter på foretaket fra et mangelbrev er sendt til alle punktene er besvart eller frafalt, og på godkjenning mens et forslag ligger hos godkjenneren. Ellers venter den på uttalelse så lenge en forespørsel er ubesvart. Antallet i parentes er sakene som lå minst én dag i fasen.
    deadline: Fristen er den som gjaldt da saken ble besvart, med pauser og forlengelser.
    backlog: Restansen er sakene som er mottatt og ikke besvart. Saker over fristen er en del av dem som ligger hos vannverket.
    orders: Bestillinger telles den dagen de ble lagt inn. Ventetiden går fram til avtalt dag for utført arbeid.
    incidents: Hendelser telles uten prøver, falske meldinger og flere meldinger om det samme. Tid uten vann går fra vannet ble stengt til det sist ble satt på.
  download_table: Last ned tabellen
  contents: "Innhold"
