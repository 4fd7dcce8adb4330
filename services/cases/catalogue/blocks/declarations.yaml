# Fields for rights across other land and for shared pipes, with supporting documents.
fields:
  - name: crosses_other_land
    type: yes_no
    required: true
    label: {nb: "Krysser ledningene annen eiendom?", nn: "Kryssar leidningane annan eigedom?", en: "Do the pipes cross other property?"}
    help:
      nb: Da trengs en erklæring fra eieren. Den bør være tinglyst.
      nn: Då trengst ei erklæring frå eigaren. Ho bør vere tinglyst.
      en: A declaration by its owner is then needed. It should be registered.
  - name: land_declaration
    type: attachment
    kind: ERKLARING_GRUNN
    required: true
    shown_when: {crosses_other_land: ["yes"]}
    help:
      nb: Erklæringen fra eieren av grunnen.
      nn: Erklæringa frå eigaren av grunnen.
      en: The declaration by the owner of the land.
  - name: shares_pipe
    type: yes_no
    required: true
    label: {nb: "Deles ledningen med andre eiendommer?", nn: "Blir leidningen delt med andre eigedomar?", en: "Is the pipe shared with other properties?"}
    help:
      nb: Alle som er på ledningen, svarer for den sammen.
      nn: Alle som er på leidningen, svarer for han saman.
      en: All who are on the pipe answer for it together.
  - name: shared_pipe_declaration
    type: attachment
    kind: ERKLARING_FELLES
    required: true
    shown_when: {shares_pipe: ["yes"]}
    help:
      nb: Avtalen om felles ledning, med hvem som vedlikeholder den.
      nn: Avtalen om felles leidning, med kven som held han ved like.
      en: The agreement on the shared pipe, with who maintains it.
