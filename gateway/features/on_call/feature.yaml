menu:
  - href: /vaktplan
    label: roster.title
    position: 170
    daily: [duty_officer]
    occasional: [administrator]
chapters:
  - {slug: vaktplan, portal: operator, group: duty, position: 20, module: duty_centre}
help:
  operator:
    /vaktplan: vaktplan
    /vaktplan/varsling: vaktplan#hvem-blir-ringt
