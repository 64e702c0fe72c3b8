// Calls to the gateway that this page came from.

// Longer than the gateway waits for brokers and hosts.
const PATIENCE = 50_000;

// A call that failed. The code is the gateway's reason, or "unreachable".
export class Refusal extends Error {
  constructor(code, message = code) {
    super(message);
    this.code = code;
  }

  // Whether asking again may help without anybody doing anything.
  get isTemporary() {
    return this.code === "unreachable" || this.code === "unavailable" || this.code === "too_many_requests";
  }
}

export async function call(name, request = {}, patience = PATIENCE, signal = new AbortController().signal) {
  const timeout = AbortSignal.timeout(patience);
  let response, answer;
  try {
    response = await fetch(`api/${name}`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(request),
      signal: AbortSignal.any?.([signal, timeout]) ?? timeout
    });
    answer = await response.json();
  } catch {
    // Also the error page of a load balancer, which is no JSON.
    throw new Refusal("unreachable");
  }
  if (!response.ok) {
    throw new Refusal(answer.code, answer.message);
  }
  return answer;
}

export function pause(milliseconds) {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}
