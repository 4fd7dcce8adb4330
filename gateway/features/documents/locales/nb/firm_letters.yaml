firm_letters:
  title: Brev om foretaket
documents:
  letter:
    firm_decision: Vedtak om foretak
