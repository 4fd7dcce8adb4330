# Made-up emergencies. One without a cause is still open, and its note goes into its log.
shift_note: Lag sør 1 er i Sildrebakken. Pumpe 2 i Notbuveien går på manuell drift til elektrikeren har vært der.
incidents:
  - hours_ago: 7310
    report: {place: {address: Ternesvingen 12, lat: 60.4034, lon: 5.3213}, severity: 1, hazards: [undermining, traffic], description: Vann fosser opp gjennom asfalten., reporter: {name: Randi Solvang, phone: "+4790000061", role: subscriber}}
    steps: &repair [send_crew, arrive, shut_off, start_repair, turn_on, flush]
    cause: main_break
    note: Tverrbrudd på 150 mm støpejern. Reparert med muffe og spylt.
  - hours_ago: 5530
    report: {place: {address: Blåbærlia 7, lat: 60.3982, lon: 5.3416}, severity: 2, description: Kloakk kommer opp av sluket i kjelleren., reporter: {name: Einar Nesbakk, phone: "+4790000062", role: subscriber}}
    steps: &visit [send_crew, arrive]
    cause: blockage
    note: Fett og våtservietter i spillvannsledningen. Spylt mellom to kummer.
  - hours_ago: 3805
    report: {place: {address: Kumlokkvegen 6, lat: 60.3505, lon: 5.2713}, severity: 1, description: Vi har gravd over en vannledning., reporter: {name: Marit Tveit, phone: "+4790000033", role: entreprenor, firm: Kumlokket Entreprenør AS}}
    steps: *repair
    cause: digging
    note: Ledningen lå to meter fra der kartet viser. Reparert og målt inn.
  - hours_ago: 2120
    report: {place: {address: Notbuveien 20, lat: 60.4102, lon: 5.3115}, severity: 2, hazards: [traffic], description: Veien står under vann etter styrtregn., reporter: {name: Operasjonssentralen, role: police_fire}}
    steps: *visit
    cause: stormwater
    note: Bekkeinntaket var tett av kvist. Risten er renset.
  - hours_ago: 610
    report: {place: {address: Vannverksgata 9, lat: 60.3935, lon: 5.3295}, severity: 3, description: Det suser i rørene og trykket er lavt., reporter: {name: Linh Dalsvik, phone: "+4790000063", role: subscriber}}
    steps: *visit
    cause: service_pipe
    note: Lekkasje på privat stikkledning. Eieren kontakter rørlegger.
  - hours_ago: 130
    report: {place: {address: Fyrvokterens gate 3, lat: 60.3956, lon: 5.3147}, severity: 2, description: Vann renner ut av en kum i fortauet., reporter: {name: Håkon Lyngvik, phone: "+4790000064", role: employee}}
    steps: *repair
    cause: valve
    note: Pakningen på brannventilen var gått. Ventilen er skiftet.
  - hours_ago: 21
    report: {place: {address: Øvre Kvernhusvei 31, lat: 60.3798, lon: 5.343}, severity: 3, description: Brunt vann i springen., reporter: {name: Åse Tangerud, phone: "+4790000065", role: subscriber}}
    steps: *visit
    cause: nothing_wrong
    note: Løsnet belegg etter brannøvelse. Vannet var klart etter ti minutters tapping.
  - hours_ago: 2
    report: {place: {address: Sildrebakken 18, lat: 60.3861, lon: 5.3348}, severity: 3, description: Det pipler vann opp i veikanten., reporter: {name: Terje Fossmark, phone: "+4790000066", role: subscriber}}
    steps: *visit
    note: Liten lekkasje uten fare for veien. Laget lytter på ledningen for å finne stedet.
