order_notice:
  radius: Kor langt frå eigedommen blir vatnet borte?
  radius_help: Eit overslag er nok. Vi kontrollerer området før vi varslar naboane.
  metres: "{metres} meter"
  within: "Inntil {metres} meter frå eigedommen"
  draft: Driftsmeldinga er ikkje publisert
  published: Driftsmeldinga er publisert
  unpublished: Stengingar som ikkje er varsla
  awaits_time: Meldinga blir oppdatert når du stadfestar tida.
  none: Stenginga har inga driftsmelding enno. Utkastet er klart nokre sekund etter at tida er stadfesta.
  review: Utkastet er laga frå ei bestilling. Kontroller området og tida. Etter publisering følgjer meldinga bestillinga av seg sjølv.
  follows: Meldinga blir oppdatert når bestillinga blir flytta, avlyst eller utført.
  order: Sjå bestillinga
  move_tells_firms: "Stenginga er publisert, så ei ny tid blir publisert med ein gong. Føretaket og dei andre som fekk driftsmeldinga, får beskjed."
  move_tells:
    one: "Stenginga er publisert, så ei ny tid blir publisert med ein gong. Føretaket, éin abonnent i området og dei andre som fekk driftsmeldinga, får beskjed."
    other: "Stenginga er publisert, så ei ny tid blir publisert med ein gong. Føretaket, {count} abonnentar i området og dei andre som fekk driftsmeldinga, får beskjed."
