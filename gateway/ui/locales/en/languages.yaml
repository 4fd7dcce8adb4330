language_name:
  nb: "Bokmål"
  nn: "Nynorsk"
  en: "English"
