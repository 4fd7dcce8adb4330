// The JSON API client, using the signed-in user's session.
// The CSRF cookie takes precedence over the page's token, which is stale after a step-up in another tab.
export const csrf = () =>
  document.cookie.match(/(?:^|; )__Host-csrf=([0-9a-f]+)/)?.[1] ?? document.querySelector('meta[name="csrf"]')?.content ?? "";
const PREFIX = "/api/v1";

export class Refused extends Error {
  constructor(status, problem) {
    super(problem.title ?? String(status));
    this.status = status;
    this.problem = problem;
  }
}

// Whether an HTTP status is a permanent failure, so that a retry is pointless.
export const isFinal = (status) => status >= 400 && status < 500 && ![401, 408, 425, 429].includes(status);

export function newKey() {
  return crypto.randomUUID().replaceAll("-", "");
}

export async function call(method, path, body, key) {
  const headers = { Accept: "application/json", "X-CSRF-Token": csrf() };
  const isForm = body instanceof FormData;
  if (body !== undefined && !isForm) headers["Content-Type"] = "application/json";
  if (method === "POST") headers["Idempotency-Key"] = key ?? newKey();
  const answer = await fetch(PREFIX + path, {
    method, headers, body: body === undefined || isForm ? body : JSON.stringify(body), credentials: "same-origin",
  });
  const content = answer.status === 204 ? null : await answer.json().catch(() => ({}));
  if (!answer.ok) throw new Refused(answer.status, content ?? {});
  return content;
}
