// Greets a site that cannot give anybody a desktop yet with what to do next.
import { ask } from "./api.js";
import { may } from "./caller.js";
import { offer } from "./dialog.js";
import { element, heading, remark, state } from "./dom.js";
import { troubles } from "./health.js";
import { addMachine } from "./join.js";
import { publish } from "./publish.js";
import { troubleList } from "./verdict.js";

// What the site has so far; null once it has a host and has published something, or while it has no primary.
export async function readWelcome({ status, pools }) {
  const { resources } = await ask("ResourceService/ListResources", { pageSize: 1 });
  const has = { host: pools.some(({ hostCount }) => hostCount > 0), resource: resources.length > 0 };
  return has.host && has.resource || !status.hasQuorum ? null : has;
}

export function welcome(has, { status, pools }) {
  const next = (isNext) => isNext ? "primary" : null;
  return [
    heading(`Welcome to ${status.siteId}`),
    remark(may("ResourceService/CreateResource")
      ? "The site runs. The first two steps lead to a desktop."
      : "The site runs. An administrator takes the next steps."),
    element("ol", { class: "card steps", "aria-label": "What to do next" },
      step("Add a host", has.host, "A machine with xrdp and a desktop. It appears here as soon as it has joined.",
        offer("Add a host", addMachine("host", pools), next(!has.host))),
      step("Publish a desktop", has.resource, "What users see and open. It needs a pool, which the first host brings.",
        pools.length > 0 && offer("Publish", publish({ pools, folders: [] }), next(has.host))),
      step("Add a gateway", false, "Where users arrive. The machine of the first broker may have one already.",
        offer("Add a gateway", addMachine("gateway"))),
      step("Add two more brokers", status.brokers.length >= 3, "Then the site goes on when one of them fails.",
        offer("Add a broker", addMachine("broker")))),
    troubleList(troubles(status, pools))
  ];
}

function step(title, isDone, text, button) {
  return element("li", null,
    element("div", null, element("h2", null, title), remark(text)), isDone ? state("good", "done") : button);
}
