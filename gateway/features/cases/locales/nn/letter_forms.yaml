picking:
  checklist: Sjekkliste
  checklist_help: Kryss av for det som ikkje er i orden. Kvart kryss blir eit punkt i brevet.
  other_items: Fleire standardtekstar
  conditions: Vel standardvilkår
  assumptions: Vel standardføresetnader
  reasons: Vel standardtekstar
  legal_bases: Vel heimlar
  ask_about: Merk mangel
  drop: Ta punktet ut av brevet
  enclose: Legg ved filer
  enclosures: Filer som følgjer brevet
  addition_help: Søkjaren får melding og eit oppdatert brev. Legg du til punkt, blir svarfristen minst {weeks} veker frå i dag.
  send_addition: Send tillegget
items:
  enclosure: Vedlegg til brevet
decision:
  legal_basis: Heimel
  legal_basis_help: Reglane vedtaket byggjer på. Står i brevet, og må fyllast ut ved avslag.
action:
  add_to_letter: Legg til i mangelbrevet
timeline:
  add_to_letter: Mangelbrevet er utvida
trail:
  did:
    letter_extended: Mangelbrev utvida
field:
  legal_basis_required: Eit avslag må vise til reglane det byggjer på.
  nothing_added: Legg til minst eitt punkt eller éi fil.
  too_many_items: Eit mangelbrev kan ha høgst {most} opne punkt.
  unknown_point: Sjekklista for denne saka har ikkje punktet {name}.
