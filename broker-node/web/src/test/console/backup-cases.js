// The changes of the page Backups, for commands.js.
import { backUpNow } from "./backups.js";

export const FORMS = [[backUpNow()]];
