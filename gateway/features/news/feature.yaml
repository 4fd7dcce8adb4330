menu:
  - href: /nyheter
    label: news.title
    group: content
    position: 180
    roles: [editor]
    covers: [/bilder, /vedlegg, /filer]
chapters:
  - {slug: folge-med, portal: contractor, group: around, position: 20}
  - {slug: nyheter, portal: operator, group: editor, position: 10, module: news}
help:
  contractor:
    /nyheter: folge-med
    /nyheter/avslutt/{secret}: folge-med#nyheter-pa-e-post
    /nyheter/bekreft/{secret}: folge-med#nyheter-pa-e-post
    /nyheter/{slug}: folge-med
  operator:
    /nyheter: nyheter
    /nyheter/ny: nyheter
    /nyheter/{slug}: nyheter
    /nyheter/{slug}/publiser: nyheter
modules:
  news: [/nyheter*, /api/v1/news*, /api/v1/operator/news*]
always_open: [/nyheter/avslutt/*, /api/v1/news-subscriptions/*]
