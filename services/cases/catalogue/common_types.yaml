# The case types that the start page offers a firm without cases of its own, by profession.
rorlegger: [VMAL, RORM, SAN]
entreprenor: [SAN, VAKART, MIDL]
konsulent: [FORH, VAKART, SAN]
