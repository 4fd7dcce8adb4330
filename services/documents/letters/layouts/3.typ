// The utility’s letter sheet, version 3: version 2, with a final note or frame kept on the page of the signature.
#show block.where(radius: 1.2mm): set block(sticky: true)
#include "2.typ"
