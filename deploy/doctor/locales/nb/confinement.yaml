confinement:
  title: Isolering av filtolkere
  no_seccomp: Kjernen mangler seccomp-filtre, så en ondsinnet fil som tar over en filtolker, kan skade lagrede filer. Bruk en kjerne med CONFIG_SECCOMP_FILTER, uten emulering av prosessoren.
  no_landlock: Kjernen mangler Landlock, så Office-filer og DXF-tegninger får ingen forhåndsvisning. Bruk Linux 5.13 eller nyere med landlock i oppstartsparameteren lsm.
