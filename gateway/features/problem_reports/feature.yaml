administration:
  - {href: /feilmeldinger, title: issues.title, lead: issues.lead, group: portal, position: 230, roles: [administrator]}
chapters:
  - {slug: feilmeldinger, portal: operator, group: running, position: 130, module: problem_reports}
help:
  contractor:
    /meld-feil: folge-med#virker-portalen
    /meld-feil/{reference}/{secret}: folge-med#virker-portalen
    /status: folge-med#virker-portalen
  operator:
    /feilmeldinger: feilmeldinger
    /feilmeldinger/{reference}: feilmeldinger
    /meld-feil: feilmeldinger
    /meld-feil/{reference}/{secret}: feilmeldinger
    /status: feilmeldinger
modules:
  problem_reports: [/meld-feil, /feilmeldinger, /api/v1/issues, /api/v1/operator/issues]
