# Fields for the subscriber who pays the fees, if that is not the client.
fields:
  - name: subscriber_is_owner
    type: yes_no
    required: true
    label: {nb: "Er tiltakshaver også abonnent?", nn: "Er tiltakshavar også abonnent?", en: "Is the client also the subscriber?"}
    help:
      nb: Abonnenten betaler vann- og avløpsgebyr for eiendommen.
      nn: Abonnenten betaler vass- og avløpsgebyr for eigedomen.
      en: The subscriber pays the water and wastewater fees of the property.
  - name: subscriber_name
    type: text
    required: true
    max_length: 120
    shown_when: {subscriber_is_owner: ["no"]}
    label: {nb: Navn på abonnent, nn: Namn på abonnent, en: Name of the subscriber}
    help:
      nb: Eier eller fester av eiendommen.
      nn: Eigar eller festar av eigedomen.
      en: Owner or leaseholder of the property.
