menu:
  - href: /fagdager
    label: seminars.title
    group: content
    position: 190
    roles: [editor]
chapters:
  - {slug: fagdager, portal: contractor, group: around, position: 30, module: seminars}
  - {slug: arrangere-fagdag, portal: operator, group: editor, position: 20, module: seminars}
help:
  contractor:
    /fagdager: fagdager
    /fagdager/invitasjoner/avslutt/{secret}: fagdager
    /fagdager/{slug}: fagdager
    /fagdager/{slug}/pamelding/{number}: fagdager
  operator:
    /fagdager: arrangere-fagdag
    /fagdager/ny: arrangere-fagdag
    /fagdager/{slug}: arrangere-fagdag
    /fagdager/{slug}/endre: arrangere-fagdag
    /fagdager/{slug}/innspill: arrangere-fagdag
    /fagdager/{slug}/innspill/{remark_id}: arrangere-fagdag
    /fagdager/{slug}/navneskilt: arrangere-fagdag
    /fagdager/{slug}/oppmote: arrangere-fagdag
    /fagdager/{slug}/pameldte: arrangere-fagdag
modules:
  seminars: [/fagdager*, /api/v1/seminars*, /api/v1/operator/seminars*]
always_open: [/fagdager/invitasjoner/avslutt/*]
permissions:
  join_seminars: [firm_admin, applicant, field_worker]
