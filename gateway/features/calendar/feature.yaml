chapters:
  - {slug: kalender, portal: contractor, group: work, position: 60}
help:
  contractor:
    /kalender: kalender
    /min-side/kalender: kalender#fa-den-pa-telefonen-eller-i-outlook
  operator:
    /min-side/kalender: ansatt#hva-du-far-varsel-om
