// The npm package `oidc-provider` with its default behaviour and its own login and consent pages.
// Arguments: the client's secret and redirect URI. Prints the issuer; exits when stdin closes.
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

import Provider from "oidc-provider";
import { createMemoryAdapter } from "oidc-provider/lib/adapters/memory_adapter.js";

const [secret, redirectUri] = process.argv.slice(2);
const accounts = new Map();
const grants = new Set();
const server = createServer();
await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
const issuer = `http://127.0.0.1:${server.address().port}`;

// Instances share one store, so a new one differs only by its signing key.
const adapter = createMemoryAdapter();
function withNewKey() {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const made = new Provider(issuer, {
    adapter,
    clients: [
      {
        client_id: "portal",
        client_secret: secret,
        redirect_uris: [redirectUri],
        grant_types: ["authorization_code", "refresh_token"],
      },
    ],
    jwks: { keys: [{ ...privateKey.export({ format: "jwk" }), kid: randomUUID(), use: "sig" }] },
    claims: { email: ["email", "email_verified"], profile: ["name", "roles"] },
    cookies: { keys: [secret] },
    rotateRefreshToken: true,
    findAccount: (_context, sub) =>
      accounts.has(sub) ? { accountId: sub, claims: () => ({ sub, ...accounts.get(sub) }) } : undefined,
  });
  made.on("grant.saved", (grant) => grants.add(grant.jti));
  return made;
}

let provider = withNewKey();
const controls = {
  "/control/account": ({ sub, claims }) => (claims ? accounts.set(sub, claims) : accounts.delete(sub)),
  "/control/end-sessions": () => Promise.all([...grants].map((id) => provider.RefreshToken.revokeByGrantId(id))),
  "/control/rotate-key": () => (provider = withNewKey()),
};

server.on("request", async (request, response) => {
  const control = controls[request.url];
  if (!control) return provider.callback()(request, response);
  await control(await json(request));
  return response.end();
});
process.stdin.on("end", () => process.exit()).resume();
console.log(issuer);
