# KS's `dokumenttype` code for a kind of generated entry, letter or uploaded file. Any other is DOKUMENT.
application: SØKNAD
appeal: KLAGE
message: MELDING
decision: VEDTAK
statement: UTTALELSE
FOTO: FOTO
LEDNINGSKART: KART
SITUASJONSPLAN: KART
MALSATT_SKISSE: TEGNING
BUNNLEDNINGSPLAN: TEGNING
OVERVANNSPLAN: TEGNING
FERDIGATTEST: FERDIGATTEST
