keys:
  title: Snøggtastar
  next: Neste sak i køen
  previous: Førre sak i køen
  select: Merk saka, eller fjern merket
  open: Opne saka
  close_preview: Lukk førehandsvisinga
  search: Gå til søkjefeltet
  help: Vis snøggtastane
  submit: Send skjemaet du står i, eller utfør hovudhandlinga på sida
  enabled: Bruk snøggtastar med eitt teikn
  enabled_help: Slå dei av om dei forstyrrar talestyring eller skjermlesar. Valet gjeld denne nettlesaren.
  close: Lukk
