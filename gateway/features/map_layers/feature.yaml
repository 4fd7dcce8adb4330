administration:
  - {href: /kartlag, title: layers.title, lead: layers.lead, group: integrations, position: 60, roles: [administrator]}
chapters:
  - {slug: kartlag, portal: operator, group: running, position: 60}
help:
  operator:
    /kartlag: kartlag
    /kartlag/fil: kartlag
    /kartlag/wms: kartlag
permissions:
  edit_map_layers: [administrator]
