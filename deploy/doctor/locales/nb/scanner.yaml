scanner:
  title: Virusskanner
  no_answer: ClamAV gir ikke brukbart svar på {server} ({reason}). Sjekk VIRUS_SCANNER og loggene til clamav og freshclam.
  blind: ClamAV fant ikke testfilen EICAR. Kjør freshclam og les loggen.
  option_off: ClamAV slipper gjennom filer som ikke kan skannes. Sett «{option} yes» i clamd.conf.
  old_signatures: Signaturene er over en uke gamle ({version}). Sjekk at freshclam kjører og når database.clamav.net.
