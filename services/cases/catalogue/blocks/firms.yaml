# Fields for the responsible firms, each with its area of responsibility and class.
fields:
  - name: firms
    type: rows
    required: true
    most: 12
    label: {nb: Ansvarlige foretak, nn: Ansvarlege føretak, en: Responsible firms}
    help:
      nb: Ta med alle foretak med ansvarsrett for vann og avløp, også deres eget. Samme foretak kan ha flere rader.
      nn: Ta med alle føretak med ansvarsrett for vatn og avløp, også dykkar eige. Same føretak kan ha fleire rader.
      en: Include every firm with responsibility for water and wastewater, your own too. A firm may have several rows.
    columns:
      - {name: role, type: choice, required: true, label: {nb: Ansvarsområde, nn: Ansvarsområde, en: Area of responsibility}, choices: firm_role}
      - {name: work_class, type: choice, required: true, label: {nb: Tiltaksklasse, nn: Tiltaksklasse, en: Class of work}, choices: work_class}
      - {name: orgnr, type: orgnr, required: true, label: {nb: Organisasjonsnummer, nn: Organisasjonsnummer, en: Organisation number}}
      - {name: name, type: text, required: true, max_length: 120, label: {nb: Navn på foretaket, nn: Namn på føretaket, en: Name of the firm}}
