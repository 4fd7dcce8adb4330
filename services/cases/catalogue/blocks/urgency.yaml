# Fields for marking a case as urgent. Acute damage is reported by phone to the duty centre instead.
fields:
  - name: is_urgent
    type: yes_no
    required: true
    label: {nb: "Haster saken?", nn: "Hastar saka?", en: "Is the case urgent?"}
    help:
      nb: Saken merkes som hast hos oss, og kan sendes inn også når portalen er stengt for andre saker.
      nn: Saka blir merkt som hast hos oss, og kan sendast inn òg når portalen er stengd for andre saker.
      en: We mark the case as urgent, and it can be submitted even while the portal is closed for other cases.
  - name: urgent_reason
    type: long_text
    required: true
    max_length: 1000
    shown_when: {is_urgent: ["yes"]}
    label: {nb: "Hvorfor haster det?", nn: "Kvifor hastar det?", en: "Why is it urgent?"}
    help:
      nb: Hva skjer hvis arbeidet må vente, og når må det senest gjøres?
      nn: Kva skjer om arbeidet må vente, og når må det seinast gjerast?
      en: What happens if the work must wait, and when must it be done at the latest?
