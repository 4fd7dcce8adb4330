# Professions that a firm can select, one per line. Each case type lists the professions that may apply.
rorlegger: {nb: Rørlegger, nn: Røyrleggjar, en: Plumber}
entreprenor: {nb: Entreprenør, nn: Entreprenør, en: Contractor}
konsulent: {nb: Konsulent, nn: Konsulent, en: Consultant}
bronnborer: {nb: Brønnborer, nn: Brønnborar, en: Well driller}
landmaler: {nb: Landmåler, nn: Landmålar, en: Surveyor}
utskillerleverandor: {nb: Utskillerleverandør, nn: Utskiljarleverandør, en: Separator supplier}
tomming: {nb: Tømming og spyling, nn: Tømming og spyling, en: Emptying and flushing}
