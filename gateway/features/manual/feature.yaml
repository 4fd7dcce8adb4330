menu:
  - href: /hjelpesider
    label: manual_desk.title
    group: content
    position: 200
    roles: [editor]
administration:
  - {href: /hjelpesider, title: manual_desk.title, lead: manual_desk.place, group: content, position: 120, roles: [editor]}
chapters:
  - {slug: hjelpesider, portal: operator, group: editor, position: 30}
help:
  operator:
    /hjelpesider: hjelpesider
    /hjelpesider/ny: hjelpesider#legg-til-en-side
    /hjelpesider/{slug}: hjelpesider#skriv-deres-egen-tekst
permissions:
  edit_manual: [editor]
