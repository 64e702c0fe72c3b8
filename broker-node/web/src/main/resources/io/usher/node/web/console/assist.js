// Changes for the help desk: messages, and the end of connections, sessions and waits. See dialog.js.
import { Objection } from "./dialog.js";
import { option, optional } from "./shell.js";
import { count, id, isolated, many } from "./words.js";

const ACTIONS = "ActionService/RequestActions";
const TOLD = "Request sent to the host.";

// To whom: {session, user}, {host} or {pool}, by their names in the API.
export function message(target) {
  const { session, user, host, pool } = target;
  const place = host ? `on ${id(host)}` : pool && `in ${id(pool)}`;
  return {
    title: `Message to ${place ? `all users ${place}` : isolated(user)}`, verb: "Send", method: ACTIONS,
    done: "Message queued for delivery.",
    fields: [
      { name: "text", label: "Text", longest: 1000 },
      { name: "title", label: "Title", longest: 128, isOptional: true }
    ],
    request: ({ title, text }) => ({ kind: "KIND_MESSAGE", session, host, pool, title, text }),
    command: ({ title, text }) => [
      "session", "message", session && id(session), optional("host", host && id(host)),
      optional("pool", pool && id(pool)), optional("title", title), option("text", text)
    ],
    verdict: (answer) => reach(answer, "connected session", "The message will be sent to")
  };
}

export function disconnect(session) {
  return {
    title: `Disconnect ${whose(session)}`, verb: "Disconnect", method: "SessionService/DisconnectSession", done: TOLD,
    about: "The session keeps running, and the user can reconnect to it.",
    request: () => ({ name: session.name }),
    command: () => ["session", "disconnect", id(session.name)]
  };
}

export function logOff(session) {
  return {
    title: `Log off ${whose(session)}`, verb: "Log off", method: ACTIONS, isGrave: true, done: TOLD,
    about: "The session ends as if the user had logged off. Unsaved work may be lost.",
    request: () => ({ kind: "KIND_LOG_OFF", session: session.name }),
    command: () => ["session", "log-off", id(session.name), "--yes"]
  };
}

export function reset(session) {
  return {
    title: `Reset ${whose(session)}`, verb: "Reset", method: ACTIONS, isGrave: true, done: TOLD,
    about: "Forces an unresponsive session to end. Unsaved work will be lost.",
    request: () => ({ kind: "KIND_RESET", session: session.name }),
    command: () => ["session", "reset", id(session.name), "--yes"]
  };
}

// For a session that its host cannot be asked about.
export function end(session) {
  return {
    title: `End ${whose(session)}`, verb: "End", method: "SessionService/EndSession", isGrave: true,
    about: "Marks the session as ended. The user gets a new session at the next logon.",
    request: () => ({ name: session.name }),
    command: () => ["session", "end", id(session.name), "--yes"]
  };
}

export function cancelWait(entry) {
  return {
    title: `Remove ${isolated(entry.user)} from the queue`, verb: "Remove", method: "QueueService/CancelQueueEntry",
    isGrave: true, about: "The user can try again, but starts at the end of the queue.",
    request: () => ({ name: entry.name }),
    command: () => ["queue", "cancel", id(entry.name), "--yes"]
  };
}

export function logOffHost(host) {
  return {
    title: `Log off all users on ${id(host.name)}`, verb: "Log off", method: ACTIONS, isGrave: true, done: TOLD,
    about: "Unsaved work may be lost. Drain the host first to keep users from logging on to it again.",
    request: () => ({ kind: "KIND_LOG_OFF", host: host.name }),
    command: () => ["session", "log-off", option("host", id(host.name)), "--yes"],
    verdict: (answer) => reach(answer, "session", "This will end")
  };
}

export function restart(host) {
  return {
    title: `Restart ${id(host.name)}`, verb: "Restart", method: ACTIONS, isGrave: true, done: TOLD,
    request: () => ({ kind: "KIND_REBOOT", host: host.name }),
    command: () => ["host", "reboot", id(host.name), "--yes"],
    verdict: ({ requestedCount }) => {
      if (requestedCount === 0) {
        throw new Objection("the host is lost or already restarting");
      }
      return [`This will end ${many(host.sessionCount, "session")}.`];
    }
  };
}

function whose(session) {
  return `the session of ${isolated(session.user)} on ${id(session.host)}`;
}

function reach({ requestedCount, skippedCount, leftCount }, thing, effect) {
  if (requestedCount === 0) {
    throw new Objection(leftCount > 0 ? "too many pending actions; try again later" : `no ${thing}s found`);
  }
  return [
    `${effect} ${many(requestedCount, thing)}.`,
    skippedCount > 0 && `${many(skippedCount, "other session")} will be skipped: the action is not possible there now.`,
    leftCount > 0 && `${count(leftCount)} more will be skipped because too many actions would be pending.`
  ];
}
