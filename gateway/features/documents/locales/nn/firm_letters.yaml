firm_letters:
  title: Brev om føretaket
documents:
  letter:
    firm_decision: Vedtak om føretak
