menu:
  - href: /driftsmeldinger
    label: public_notices.title
    group: field
    position: 60
    roles: [duty_officer, zone_operator, administrator]
chapters:
  - {slug: driftsmeldinger, portal: operator, group: zone, position: 20}
help:
  contractor:
    /driftsmeldinger: folge-med#er-vannet-stengt
    /driftsmeldinger/{notice_id}: folge-med#er-vannet-stengt
    /adressevarsel: folge-med#er-vannet-stengt
    /adressevarsel/bekreft/{subscription_id}: folge-med#er-vannet-stengt
    /adressevarsel/bekreft/{subscription_id}/{secret}: folge-med#er-vannet-stengt
    /adressevarsel/stopp/{secret}: folge-med#er-vannet-stengt
  operator:
    /driftsmeldinger: driftsmeldinger
    /driftsmeldinger/ny: driftsmeldinger
    /driftsmeldinger/{notice_id}: driftsmeldinger
    /driftsmeldinger/{notice_id}/endre: driftsmeldinger
modules:
  address_alerts: [/adressevarsel, /api/v1/address-subscriptions]
