// Says which facts about a request were unknown, and so counted against the user.

/** @type {Record<string, string>} */
const FACTS = {
  KIND_GROUP: "the user's groups", KIND_CLIENT_NAME: "the client's name",
  KIND_CLIENT_OS: "the client's operating system or its version", KIND_CLIENT_ADDRESS: "the client's address",
  KIND_TIME: "the rule's time zone"
};

/**
 * A sentence to append to that about a rule; empty if everything was known.
 * @param {string[]} [kinds] of criteria
 */
export function unknownFacts(kinds = []) {
  const facts = kinds.map((kind) => FACTS[kind] ?? "another criterion");
  return facts.length > 0 ? ` Unknown, which counts against the user: ${facts.join(", ")}.` : "";
}
