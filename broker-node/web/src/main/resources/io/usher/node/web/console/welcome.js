// Greets a site that cannot give anybody a desktop yet with what to do next.
import { ask } from "./api.js";
import { may } from "./caller.js";
import { offer } from "./dialog.js";
import { element, heading, remark, state } from "./dom.js";
import { troubles } from "./health.js";
import { addMachine } from "./join.js";
import { publish } from "./resource-form.js";
import { troubleList } from "./verdict.js";

// What the site has so far; null once it has a host and has published something, or while it has no primary.
export async function readWelcome({ status, pools }) {
  const { resources } = await ask("ResourceService/ListResources", { pageSize: 1 });
  const has = { host: pools.some(({ hostCount }) => hostCount > 0), resource: resources.length > 0 };
  return has.host && has.resource || !status.hasQuorum
    ? null : { ...has, gateway: (await ask("GatewayService/ListGateways")).gateways.length > 0 };
}

export function welcome(has, { status, pools }) {
  const next = (isNext) => isNext ? "primary" : null;
  return [
    heading(`Welcome to ${status.siteId}`),
    remark(may("ResourceService/CreateResource")
      ? "The site is running. Complete the first two steps to get a desktop."
      : "The site is running. An administrator needs to complete these steps."),
    element("ol", { class: "card steps", "aria-label": "Next steps" },
      step("Add a host", has.host, "A machine with a desktop. It appears here as soon as it has joined.",
        offer("Add a host", addMachine("host", pools), next(!has.host))),
      step("Publish a desktop", has.resource, "Makes a desktop available to users. Add a host first to create a pool.",
        pools.length > 0 && offer("Publish", publish({ pools, folders: [] }), next(has.host))),
      step("Add a gateway", has.gateway, "Users connect to a gateway.",
        offer("Add a gateway", addMachine("gateway"))),
      step("Add two more brokers", status.brokers.length >= 3, "With three, the site keeps working if one fails.",
        offer("Add a broker", addMachine("broker")))),
    troubleList(troubles(status, pools))
  ];
}

function step(title, isDone, text, button) {
  return element("li", null,
    element("div", null, element("h2", null, title), remark(text)), isDone ? state("good", "done") : button);
}
