confinement:
  title: Isolering av filtolkarar
  no_seccomp: Kjernen manglar seccomp-filter, så ei vondsinna fil som tek over ein filtolkar, kan skade lagra filer. Bruk ein kjerne med CONFIG_SECCOMP_FILTER, utan emulering av prosessoren.
  no_landlock: Kjernen manglar Landlock, så Office-filer og DXF-teikningar får inga førehandsvising. Bruk Linux 5.13 eller nyare med landlock i oppstartsparameteren lsm.
