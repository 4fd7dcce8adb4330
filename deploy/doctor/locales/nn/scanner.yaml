scanner:
  title: Virusskannar
  no_answer: ClamAV gir ikkje brukande svar på {server} ({reason}). Sjekk VIRUS_SCANNER og loggane til clamav og freshclam.
  blind: ClamAV fann ikkje testfila EICAR. Køyr freshclam og les loggen.
  option_off: ClamAV slepper gjennom filer som ikkje kan skannast. Set «{option} yes» i clamd.conf.
  old_signatures: Signaturane er over ei veke gamle ({version}). Sjekk at freshclam køyrer og når database.clamav.net.
