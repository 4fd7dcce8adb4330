// Passkeys (WebAuthn). The authenticator's response is submitted in the form's `code` field.
import { call } from "./requests.js";

const decode = (text) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
const encode = (bytes) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
const decodeIds = (keys) => (keys ?? []).map((key) => ({ ...key, id: decode(key.id) }));

async function getAssertion(options) {
  const { response, rawId } = await navigator.credentials.get({
    publicKey: { ...options, challenge: decode(options.challenge), allowCredentials: decodeIds(options.allowCredentials) },
  });
  return answer(rawId, {
    clientDataJSON: encode(response.clientDataJSON),
    authenticatorData: encode(response.authenticatorData),
    signature: encode(response.signature),
    userHandle: response.userHandle && encode(response.userHandle),
  });
}

async function createCredential(options) {
  const { response, rawId } = await navigator.credentials.create({
    publicKey: {
      ...options,
      challenge: decode(options.challenge),
      user: { ...options.user, id: decode(options.user.id) },
      excludeCredentials: decodeIds(options.excludeCredentials),
    },
  });
  return answer(rawId, {
    clientDataJSON: encode(response.clientDataJSON),
    attestationObject: encode(response.attestationObject),
    transports: response.getTransports?.() ?? [],
  });
}

function answer(rawId, response) {
  return JSON.stringify({ id: encode(rawId), rawId: encode(rawId), type: "public-key", response });
}

function attachPasskey(form, path, authenticator) {
  form.hidden = false;
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const problem = form.querySelector("[data-passkey-problem]");
    problem.hidden = true;
    try {
      form.elements.code.value = await authenticator((await call("POST", path)).public_key);
    } catch (failure) {
      if (failure.problem?.code === "StepUpNeeded") { location.reload(); return; }
      problem.hidden = false;
      return;
    }
    form.submit();
  });
}

export function offerPasskeys(root) {
  if (!window.PublicKeyCredential) return;
  for (const form of root.querySelectorAll("form[data-passkey]")) attachPasskey(form, form.dataset.passkey, getAssertion);
  for (const form of root.querySelectorAll("form[data-passkey-new]")) {
    attachPasskey(form, "/me/passkeys/options", createCredential);
    document.querySelector("[data-passkey-missing]")?.remove();
  }
}
