# Fields for a grease or oil separator's data, from its nameplate and documentation.
fields:
  - name: application_kind
    type: choice
    required: true
    label: {nb: Søknaden gjelder, nn: Søknaden gjeld, en: The application concerns}
    help:
      nb: Registrering i ettertid gjelder utskillere som er i bruk uten tillatelse.
      nn: Registrering i ettertid gjeld utskiljarar som er i bruk utan løyve.
      en: Registration afterwards is for separators in use without a permit.
    choices:
      - {value: new, label: {nb: Ny utskiller, nn: Ny utskiljar, en: New separator}}
      - {value: changed, label: {nb: Endring, nn: Endring, en: Change}}
      - {value: registered, label: {nb: Registrering i ettertid, nn: Registrering i ettertid, en: Registration afterwards}}
  - name: change_kind
    type: choices
    required: true
    shown_when: {application_kind: [changed]}
    label: {nb: "Hva er endret?", nn: "Kva er endra?", en: "What has changed?"}
    help:
      nb: Disse endringene krever ny søknad.
      nn: Desse endringane krev ny søknad.
      en: These changes need a new application.
    choices:
      - {value: size, label: {nb: Størrelsen på utskilleren, nn: Storleiken på utskiljaren, en: Size of the separator}}
      - {value: business, label: {nb: Ny virksomhet i eksisterende utskiller, nn: Ny verksemd i eksisterande utskiljar, en: New business in an existing separator}}
      - {value: increase, label: {nb: "Mer enn {grease_increase_percent} prosent økning", nn: "Meir enn {grease_increase_percent} prosent auke", en: "Increase of more than {grease_increase_percent} per cent"}}
  - name: followed_case
    type: case
    refers_to: permit
    effect: replaces
    shown_when: {application_kind: [changed]}
    label: {nb: Tillatelsen som erstattes, nn: Løyvet som blir erstatta, en: The permit that is replaced}
    help:
      nb: "Saksnummeret, for eksempel VA-2026-000123. La stå tomt hvis dere ikke har saken i portalen. Da avslutter vi den gamle tillatelsen."
      nn: "Saksnummeret, til dømes VA-2026-000123. Lat stå tomt om de ikkje har saka i portalen. Då avsluttar vi det gamle løyvet."
      en: "The case number, for example VA-2026-000123. Leave it empty if the case is not yours in the portal. We will then end the old permit."
  - name: separator_make
    type: text
    required: true
    max_length: 120
    label: {nb: Fabrikat og type, nn: Fabrikat og type, en: Make and type}
    help:
      nb: Slik det står i FDV-dokumentasjonen.
      nn: Slik det står i FDV-dokumentasjonen.
      en: As in the maintenance documentation.
  - name: separator_size
    type: number
    required: true
    minimum: 0.5
    maximum: 200
    unit: l/s
    label: {nb: Nominell størrelse (NS), nn: Nominell storleik (NS), en: Nominal size (NS)}
    help:
      nb: Står på merkeplaten eller i databladet.
      nn: Står på merkeplata eller i databladet.
      en: On the plate or in the data sheet.
