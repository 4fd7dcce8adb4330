# Qualification types, one per line. `personal` means that it is issued to a named person.
# Case types may require qualifications, which the utility's registrar verifies.
adk1: {personal: true, title: {nb: ADK1-sertifikat, nn: ADK1-sertifikat, en: ADK1 certificate}}
svennebrev_rorlegger: {personal: true, title: {nb: Svennebrev som rørlegger, nn: Sveinebrev som røyrleggjar, en: Plumber's trade certificate}}
mesterbrev_rorlegger: {personal: true, title: {nb: Mesterbrev som rørlegger, nn: Meisterbrev som røyrleggjar, en: Master plumber's certificate}}
fagbrev_anleggsmaskinforer: {personal: true, title: {nb: Fagbrev som anleggsmaskinfører, nn: Fagbrev som anleggsmaskinførar, en: Trade certificate for construction machines}}
fagbrev_vei_og_anlegg: {personal: true, title: {nb: Fagbrev i vei- og anleggsfaget, nn: Fagbrev i veg- og anleggsfaget, en: Trade certificate in road construction}}
sentral_godkjenning: {personal: false, title: {nb: Sentral godkjenning for ansvarsrett, nn: Sentral godkjenning for ansvarsrett, en: Central approval of responsibility}}
lokal_godkjenning: {personal: false, title: {nb: Lokal godkjenning for ansvarsrett, nn: Lokal godkjenning for ansvarsrett, en: Local approval of responsibility}}
