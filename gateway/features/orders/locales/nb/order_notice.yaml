order_notice:
  radius: Hvor langt fra eiendommen blir vannet borte?
  radius_help: Et anslag er nok. Vi kontrollerer området før vi varsler naboene.
  metres: "{metres} meter"
  within: "Inntil {metres} meter fra eiendommen"
  draft: Driftsmeldingen er ikke publisert
  published: Driftsmeldingen er publisert
  unpublished: Stenginger som ikke er varslet
  awaits_time: Meldingen oppdateres når du bekrefter tiden.
  none: Stengingen har ingen driftsmelding ennå. Utkastet er klart noen sekunder etter at tiden er bekreftet.
  review: Utkastet er laget fra en bestilling. Kontroller området og tiden. Etter publisering følger meldingen bestillingen av seg selv.
  follows: Meldingen oppdateres når bestillingen flyttes, avlyses eller utføres.
  order: Se bestillingen
  move_tells_firms: "Stengingen er publisert, så en ny tid publiseres med en gang. Foretaket og de andre som fikk driftsmeldingen, får beskjed."
  move_tells:
    one: "Stengingen er publisert, så en ny tid publiseres med en gang. Foretaket, én abonnent i området og de andre som fikk driftsmeldingen, får beskjed."
    other: "Stengingen er publisert, så en ny tid publiseres med en gang. Foretaket, {count} abonnenter i området og de andre som fikk driftsmeldingen, får beskjed."
