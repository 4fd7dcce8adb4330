# Surveyors' object codes, by the kind that the portal counts them as.
#
# points, lines: codes of the utilities' common survey instruction (Innmålingsinstruks, vedlegg A,
#   versions 3.1 and 3.2): its `Tema` lists, and the `Type` codes that refine `DIV`. A code may be
#   alone or among other words (`SP 160PE`, `KUM 1200`). I2O and I2P are in both lists.
# endings: of Norwegian words in SOSI object types and free text (`Sandfangskum`, `vannledning`).
# The first matching kind wins, so `el muffe 110 vann` is a joint and not a pipe.
# DIV, DRO and TOP (miscellaneous, operating object, top of an object) count as `annet`.
stoppekran:
  points: [KRN, SVA, VPK]
  endings: [stoppekran, ventil, ventilpunkt]
hydrant:
  points: [HYD]
  endings: [hydrant]
sluk:
  points: [GUT, SLG, SLI, SLS, SLU]
  endings: [sluk, slukrist, gategutt]
kum:
  points: [I2K, I2O, I2R, KMR, KOTREKUM, KUM, KUMI, LOK, MKS, MKV, PMK, PMKAF, PMKOV, PMKSP, PMKVL,
           RED, SAN, SANI, STR]
  endings: [kum, kumlokk, kammer, stakerør]
utskiller:
  points: [FET, OIL, SEP, SLA]
  endings: [utskiller, avskiller, septiktank]
pakobling:
  points: [ANB, ANK, STK, STO, STV]
  endings: [anboring, påkobling, påkopling, koblingspunkt, koplingspunkt]
gren:
  points: [GRN, KNP]
  endings: [gren, grenrør, grenpunkt]
bend:
  points: [DB11, DB15, DB22, DB30, DB45, DB90, DBJUST410, DBJUST420, DBJUST430]
  endings: [bend, bøy, knekkpunkt]
ende:
  points: [DEND, ENDE]
  endings: [endepunkt, endelokk, propp, plugg]
utlop:
  points: [INB, INR, INT, OVL, UTS]
  endings: [utløp, innløp, utslipp, inntak, overløp]
overgang:
  points: [DOVG, DREPMUF]
  endings: [overgang, reduksjon, muffe, skjøt]
stasjon:
  points: [HFO, I2P, MAS, PAF, POV, PSP, PST, PSTVL, RES, ROV, RSP, RVA, TØKSTVL, VST]
  endings: [pumpestasjon, reduksjonsstasjon, trykkøkningsstasjon, ventilstasjon, renseanlegg]
basseng:
  points: [BAS, BFD, BRN, DAM, GVT, I2B, I2C, I2T, PSU, SUMP, SVB, TNK]
  endings: [basseng, magasin, tank, pumpesump, brønn]
tappested:
  points: [FNT, OFFENTOAL, SLAMKIOSK, SPR, TØMSTBOBIL, VANNPOST, VKI]
  endings: [fontene, vannpost, vannkiosk, slamkiosk, sprinkleranlegg, tømmestasjon]
konstruksjon:
  points: [BERGROM, FORAKONST, FORAKONSTR, GRØKONSTR, KOELSKAP, KOGLYSMAS, KONSTROMRIS]
  lines: [LEBEKXX500, LEBEKXX510, LEBEKXX511, LEBYGLIN, LEDIV, LEFUNDKANT, LEHJELIN, LEISOL, LESPUNT,
          LESTØTMUR]
  endings: [konstruksjonsomriss, forankring, grøftestengsel]
foringsvei:
  lines: [AFVAR, HU, LEBO, LEBRO, LEBUNT, LEELKABJOR, LEELKABLUF, LEELKABRØR, LEFIBEKAB, LEFJ, LEFJRETUR,
          LEFJTUR, LEGAS, LEGASP, LEGASS, LEGLYSKAB, LEGRØ, LEGRØXX500, LEKA, LEKAXX500, LEKU, LEKULD,
          LELYTKAB, LEOPIKANAL, LESIGNKAB, LESLISS, LETRA, LETRE, LETREMKAB, LETREUKAB, LETRYKLUFT,
          LETU, LETUADK, LEVANNBVARM, LEVAR, LEVARAF, LEVARGAMAF, LEVARGAMOV, LEVARGAMSP, LEVARGAMVL,
          LEVAROV, LEVARSP, LEVARVL, OVVAR, SPVAR, VLVAR, XF, XG, XGP, XGS, XK]
  endings: [kabel, kabelrør, kabelkanal, trekkerør, trekkrør, trekkerøyr, trekkrøyr, varerør, varerøyr, foringsrør,
            beskyttelsesrør, fiberrør]
ledning:
  lines: [AF, AFBO, AFD, AFK, AFLU, AFO, AFP, AFS, AFT, AFX, DR, I2, I2D, I2I, I2O, I2P, I2S, I3,
          LESTIKKB, OV, OVBO, OVF, OVI, OVK, OVKU, OVO, OVP, OVR, OVS, OVT, OVU, OVX, SP, SPBO, SPD,
          SPGRÅ, SPI, SPK, SPLU, SPO, SPP, SPS, SPT, SPX, VA, VL, VLBO, VLI, VLK, VLLU, VLP, VLSPR, VLT,
          VLU]
  endings: [ledning, rør, vann, avløp, kloakk, avløpfelles]
