# The demo utility's fictional prices, excluding VAT.
- {item: "case:RORM", amount_ore: 185000, vat_percent: 0}
- {item: "case:SAN", amount_ore: 420000, vat_percent: 0}
- {item: "case:MIDL", amount_ore: 120000, vat_percent: 0}
- {item: "order:shut_off", amount_ore: 160000, vat_percent: 25}
- {item: "order:tapping", amount_ore: 340000, vat_percent: 25}
- {item: wasted_trip, amount_ore: 145000, vat_percent: 25}
