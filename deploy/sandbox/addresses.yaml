# The sandbox's addresses. Every street is fictional; the municipality number and postcodes match the demo data. A
# property's bruksnummer is `first_bnr` plus the house number, so Eksempelveien 14 is gnr. 164 bnr. 123, as in the
# demo's cases.
#
# The edge cases are: a letter after the number, a leased plot (festenummer), a farm without a street
# (Matrikkeladresse), two addresses on one property, a name with æ, ø and å, and a street of the same name in another
# municipality.

places:
  fjordby: {kommunenummer: "4601", kommunenavn: FJORDBY, poststed: FJORDBY}
  sundet: {kommunenummer: "4626", kommunenavn: SUNDET, poststed: SUNDET}

streets:
  - {name: Eksempelveien, code: 10001, place: fjordby, postnummer: "5003", gnr: 164, first_bnr: 109, numbers: [1, 2, 3, 4, 5, 6, 8, 10, 12, 14, 16, 18, 20], lat: 60.3913, lon: 5.3221}
  - {name: Vannverksgata, code: 10002, place: fjordby, postnummer: "5003", gnr: 166, first_bnr: 400, numbers: [1, 3, 5, 7, 9, 11, 13, 15], lat: 60.3931, lon: 5.3277}
  - {name: Kumlokkvegen, code: 10003, place: fjordby, postnummer: "5147", gnr: 22, first_bnr: 30, numbers: [2, 4, 6, 8, 10], lat: 60.3505, lon: 5.2701}
  - {name: Grøftebråtet, code: 10004, place: fjordby, postnummer: "5265", gnr: 301, first_bnr: 10, numbers: [1, 2, 3, 4], lat: 60.4512, lon: 5.4613}
  - {name: Eksempelveien, code: 20001, place: sundet, postnummer: "5353", gnr: 35, first_bnr: 70, numbers: [1, 2, 3], lat: 60.3601, lon: 5.0903}

single:
  - {name: Vannverksgata, code: 10002, place: fjordby, postnummer: "5003", number: 7, letter: B, gnr: 166, bnr: 407, lat: 60.3933, lon: 5.3279}
  - {name: Vannverksgata, code: 10002, place: fjordby, postnummer: "5003", number: 17, gnr: 166, bnr: 2, fnr: 31, lat: 60.3941, lon: 5.3291}
  - {name: Stikkledningen, code: 10005, place: fjordby, postnummer: "5003", number: 1, gnr: 164, bnr: 500, lat: 60.3921, lon: 5.3243}
  - {name: Stikkledningen, code: 10005, place: fjordby, postnummer: "5003", number: 3, gnr: 164, bnr: 500, lat: 60.3922, lon: 5.3244}
  - {extra: Brønnsgården, place: fjordby, postnummer: "5265", gnr: 305, bnr: 1, lat: 60.4601, lon: 5.4702}
