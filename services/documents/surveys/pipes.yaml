# How surveys and map layers write a pipe's service, dimension and material. Names are compared in upper case, by their letters: `UTV_DIM_1` is UTVDIM.

# codes: beginnings of pipe codes (`VL`, `SPP`). words: parts of object types (`Spillvannsledning`). A word's first match wins.
# after: what may precede one of the words in a compound. Many words that end in `vann` are not drinking water.
# `wastewater` does not say which sewer, but rules out water.
# The forms cannot list drains, so they are exported but not compared.
services:
  foul: {codes: [SP], words: [SPILLVANN, SPILLVATN, SPILLVASS, GRÅV, SVARTVANN, SEWAGE, SANITARY, FOUL]}
  storm: {codes: [OV], words: [OVERVANN, OVERVATN, OVERVASS, OVERFLATEV, REGNV, TAKV, STORM, SURFACE, RAINWATER]}
  combined: {codes: [AF], words: [FELLES, COMBINED]}
  drain: {codes: [DR], words: [DRENS]}
  wastewater: {codes: [], words: [AVLØP, AVLOP, AVLOEP, AVLAUP, KLOAKK, SEWER, WASTE]}
  water:
    codes: [VL]
    words: [VANN, VASS, VATN, WATER]
    after: [DRIKKE, FORBRUKS, RÅ, RAA, RENT, REIN, KALDT, BRANN, SLOKKE, SPRINKLER, SOMMER, HOVED, HOVUD, STIKK, LEDNING, LEDNINGER, LEIDNING, RØR, NETT, VA, VL,
            NY, NYE, EKS, EKSISTERENDE, PLANLAGT, NEDLAGT, PRIVAT, PRIVATE, KOMMUNAL, KOMMUNALE, KOMMUNALT, OFFENTLIG, DRINKING, POTABLE, RAW, MAIN]

# Attribute names, the most specific first.
outer_dimension_fields: [UTVENDIGDIAMETER, YTREDIAMETER, DIAMETERYTRE, UTVDIM, UTVENDIGDIMENSJON]
dimension_fields: [DIMENSJON, RØRDIMENSJON, DIM, DIMENSION, DIAMETER, NOMINELLDIAMETER, DN]
inner_dimension_fields: [INNVENDIGDIAMETER, INDREDIAMETER, DIAMETERINDRE, INNVDIM, INNVENDIGDIMENSJON]
# Attributes that say whether one of `dimension_fields` is the inner or the outer diameter, and its values for inner.
side_fields: [INNVENDIGUTVENDIG, INNVUTVDIM, INNVUTV]
inner_sides: [ID, I, INNV, INNVENDIG, INDRE]
material_fields: [MATERIAL, MATERIALE, MATERIALTYPE, RØRMATERIALE, LEDNINGSMATERIALE, KONSTRUKSJONSMATERIALE, MATR, MAT]

# In an object code (`SP 160PE`), a number without Ø, DN or mm is a dimension only if it is one of these.
usual_dimensions: [15, 18, 20, 22, 25, 28, 32, 35, 40, 42, 50, 54, 63, 75, 90, 100, 110, 125, 140, 150, 160, 180, 200,
                   225, 250, 280, 300, 315, 355, 400, 450, 500, 560, 600, 630, 710, 800, 900, 1000, 1200, 1400, 1600]

# The first six are the forms' `pipe_material` choices. A grade or class after the name is ignored: PE100 RC is PE.
materials:
  pe: [PE, PEH, PEL, PEM, PEHD, HDPE, LDPE, PERC, POLYETYLEN, POLYETEN, POLYETHYLENE]
  pvc: [PVC, PVCU, UPVC, POLYVINYLKLORID]
  pp: [PP, PPHM, PPMD, POLYPROPYLEN, POLYPROPYLENE]
  copper: [CU, MCU, KOBBER, KOPAR, KOPPER, COPPER]
  ductile_iron: [SJK, DUKTIL, DUKTILT, DUCTILE, SEIGJERN]
  concrete: [BET, BTG, BETONG, CONCRETE]
  grey_iron: [SJG, GRÅTT]
  steel: [MST, MGA, STÅL, GALVANISERT, STEEL]
  grp: [GRP, GUP, GLASSFIBER]
  pex: [PEX]
