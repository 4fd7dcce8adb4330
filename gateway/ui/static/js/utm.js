// UTM on GRS 80 by Krüger's series, as in services/chassis/norway/utm.py. OpenLayers' own formulas are meant for points
// inside the zone, and zone 33 is used for all of Norway.
const { asin, atan2, atanh, cos, cosh, hypot, sin, sinh } = Math;
const N = 1 / (2 * 298.257222101 - 1), E = 2 * Math.sqrt(N) / (1 + N), RADIAN = 180 / Math.PI;
const METRES = 0.9996 * 6378137 / (1 + N) * (1 + N ** 2 / 4 + N ** 4 / 64), FALSE_EASTING = 500000;
const ALPHA = [N / 2 - 2 * N ** 2 / 3 + 5 * N ** 3 / 16, 13 * N ** 2 / 48 - 3 * N ** 3 / 5, 61 * N ** 3 / 240];
const BETA = [N / 2 - 2 * N ** 2 / 3 + 37 * N ** 3 / 96, N ** 2 / 48 + N ** 3 / 15, 17 * N ** 3 / 480];
const DELTA = [2 * N - 2 * N ** 2 / 3 - 2 * N ** 3, 7 * N ** 2 / 3 - 8 * N ** 3 / 5, 56 * N ** 3 / 15];

const series = (factors, term) => factors.reduce((sum, factor, at) => sum + factor * term(2 * (at + 1)), 0);
const meridianOf = (zone) => 6 * zone - 183;

export function toUtm([lon, lat], zone) {
  const phi = lat / RADIAN, lambda = (lon - meridianOf(zone)) / RADIAN;
  const t = sinh(atanh(sin(phi)) - E * atanh(E * sin(phi)));
  const xi = atan2(t, cos(lambda)), eta = atanh(sin(lambda) / hypot(1, t));
  return [
    FALSE_EASTING + METRES * (eta + series(ALPHA, (j) => cos(j * xi) * sinh(j * eta))),
    METRES * (xi + series(ALPHA, (j) => sin(j * xi) * cosh(j * eta))),
  ];
}

export function fromUtm([east, north], zone) {
  const xi = north / METRES, eta = (east - FALSE_EASTING) / METRES;
  const up = xi - series(BETA, (j) => sin(j * xi) * cosh(j * eta));
  const side = eta - series(BETA, (j) => cos(j * xi) * sinh(j * eta));
  const chi = asin(sin(up) / cosh(side));
  return [meridianOf(zone) + RADIAN * atan2(sinh(side), cos(up)), RADIAN * (chi + series(DELTA, (j) => sin(j * chi)))];
}
