scanner:
  title: Virus scanner
  no_answer: ClamAV gives no usable answer at {server} ({reason}). Check VIRUS_SCANNER and the logs of clamav and freshclam.
  blind: ClamAV did not detect the EICAR test file. Run freshclam and read its log.
  option_off: ClamAV passes files that it cannot scan. Set "{option} yes" in clamd.conf.
  old_signatures: The signatures are over a week old ({version}). Check that freshclam runs and reaches database.clamav.net.
