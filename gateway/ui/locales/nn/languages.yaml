language_name:
  nb: "bokmål"
  nn: "nynorsk"
  en: "engelsk"
