# Features of the fictional map besides the houses in addresses.yaml. Corners are [latitude, longitude].
# A road's kind is `main` or `street`. Its name is drawn at the corner with index `at`.

areas:
  - {kind: water, name: Fjorden, label: [60.3925, 5.3110], corners: [[60.47, 5.16], [60.44, 5.30], [60.405, 5.312], [60.398, 5.3175], [60.394, 5.3192], [60.39, 5.3178], [60.385, 5.308], [60.372, 5.29], [60.362, 5.255], [60.345, 5.245], [60.33, 5.22], [60.33, 5.13], [60.36, 5.12], [60.40, 5.14]]}
  - {kind: water, name: Drikkevannet, label: [60.4545, 5.4860], corners: [[60.455, 5.48], [60.458, 5.487], [60.454, 5.492], [60.451, 5.485]]}
  - {kind: green, name: Parken, label: [60.39425, 5.3236], corners: [[60.3944, 5.3212], [60.3949, 5.3250], [60.3939, 5.3262], [60.3936, 5.3225]]}

roads:
  - {kind: main, name: Fjordgata, at: 2, corners: [[60.375, 5.305], [60.388, 5.317], [60.3905, 5.3202], [60.3945, 5.3207], [60.3985, 5.3195], [60.404, 5.316], [60.44, 5.31]]}
  - {kind: main, name: Ringvegen, at: 1, corners: [[60.3905, 5.3202], [60.3902, 5.325], [60.3902, 5.329], [60.393, 5.334], [60.41, 5.36], [60.43, 5.42], [60.4505, 5.4607], [60.4605, 5.471]]}
  - {kind: main, name: Sørvegen, at: 1, corners: [[60.375, 5.305], [60.36, 5.283], [60.35, 5.2697]]}
  - {kind: street, name: Eksempelveien, at: 2, corners: [[60.3902, 5.3222], [60.3912, 5.32185], [60.3925, 5.32185], [60.3937, 5.32185], [60.394, 5.3206]]}
  - {kind: street, name: Vannverksgata, at: 1, corners: [[60.3902, 5.3279], [60.3926, 5.32745], [60.3945, 5.32745], [60.3947, 5.3296], [60.393, 5.334]]}
  - {kind: street, name: Stikkledningen, at: 1, corners: [[60.3919, 5.32185], [60.39195, 5.3235], [60.392, 5.3256], [60.3926, 5.32745]]}
  - {kind: street, name: Kumlokkvegen, at: 1, corners: [[60.35, 5.2697], [60.3508, 5.26985], [60.3516, 5.26985]]}
  - {kind: street, name: Grøftebråtet, at: 1, corners: [[60.4505, 5.4607], [60.4515, 5.46105], [60.4522, 5.46105]]}
  - {kind: street, name: Eksempelveien, at: 1, corners: [[60.359, 5.09005], [60.3603, 5.09005], [60.3612, 5.09005]]}
