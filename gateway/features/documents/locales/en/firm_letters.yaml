firm_letters:
  title: Letters about the firm
documents:
  letter:
    firm_decision: Decision about a firm
