email:
  subject: Brukaren din i Entreprenørportalen er sperra
  body: |
    Hei!

    Brukaren din er sperra fordi han ikkje har vore brukt på lenge. Han blir sletta etter kvart.

    Treng du han igjen, ber du ein administrator der du jobbar om å opne han under Brukarar eller Tilsette. Du kan òg kontakte {utility}.
