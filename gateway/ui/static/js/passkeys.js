// Passkeys (WebAuthn): registration, the second factor, and login without a password. The authenticator's response is
// submitted in a hidden field.
import { call } from "./requests.js";

const PASSWORDLESS_OPTIONS = "/sessions/passkey/options";
const RENEW_AFTER = 0.8; // of the challenge's lifetime

const decode = (text) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
const encode = (bytes) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
const decodeIds = (keys) => (keys ?? []).map((key) => ({ ...key, id: decode(key.id) }));

async function getAssertion(options, request = {}) {
  const { response, rawId } = await navigator.credentials.get({
    ...request,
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
  }, { capture: true }); // before send.js, which skips a submit that is already handled
}

// Offer a login with a passkey alone: from a button, and among the e-mail field's suggestions (conditional mediation).
// A browser allows one request at a time, so each new one aborts the last.
function offerPasswordless(form, button) {
  const problem = document.getElementById("passkey-problem");
  let pending = new AbortController();
  let renewal = 0;

  async function logIn(mediation) {
    clearTimeout(renewal);
    pending.abort();
    pending = new AbortController();
    const { signal } = pending;
    const options = (await call("GET", PASSWORDLESS_OPTIONS)).public_key;
    signal.throwIfAborted();
    if (mediation === "conditional") renewal = setTimeout(suggest, options.timeout * RENEW_AFTER);
    form.elements.credential.value = await getAssertion(options, { mediation, signal });
    clearTimeout(renewal);
    form.elements.remember.value = document.getElementById("f-remember")?.checked ? "1" : "";
    form.submit();
  }

  async function suggest() {
    // The user has not asked for anything yet, so a failure is not shown.
    if (await PublicKeyCredential.isConditionalMediationAvailable?.()) await logIn("conditional").catch(() => {});
  }

  button.addEventListener("click", async () => {
    problem.hidden = true;
    try {
      await logIn("optional");
    } catch (failure) {
      if (failure.name === "AbortError") return;
      problem.hidden = false;
      suggest();
    }
  });
  suggest();
}

const loginButton = document.getElementById("passkey-login");
if (window.PublicKeyCredential) {
  for (const form of document.querySelectorAll("form[data-passkey]")) attachPasskey(form, form.dataset.passkey, getAssertion);
  for (const form of document.querySelectorAll("form[data-passkey-new]")) {
    attachPasskey(form, "/me/passkeys/options", createCredential);
    document.querySelector("[data-passkey-missing]")?.remove();
  }
  if (loginButton) offerPasswordless(document.querySelector("form[data-passwordless]"), loginButton);
} else {
  loginButton?.remove();
}
