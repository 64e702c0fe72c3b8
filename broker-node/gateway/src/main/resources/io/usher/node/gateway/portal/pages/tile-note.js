// The second line of a tile.
import { text } from "./texts.js";

/**
 * Empty where it would only repeat the name.
 * @param {{ name: string, kind: string, running?: boolean, earlier?: boolean, lost?: boolean,
 *   waiting?: boolean, another?: boolean, deletesFiles?: boolean }} tile
 */
export function noteOf({ name, kind, running, earlier, lost, waiting, another, deletesFiles }) {
  if (lost || earlier) {
    return text(lost ? "notResponding" : "earlierSession");
  }
  if (waiting || another) {
    return text(waiting ? "waitingForSeat" : "anotherSession");
  }
  if (deletesFiles) {
    return text("filesDeleted");
  }
  const note = text(running ? "running" : kind);
  return note.toLowerCase() === name.toLowerCase() ? "" : note;
}
