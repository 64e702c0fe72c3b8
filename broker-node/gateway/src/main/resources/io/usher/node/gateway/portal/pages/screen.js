// The RDP client: one connection after the other, drawn into one element.
import { sizeFor } from "./desktop-size.js";
import { byId } from "./dom.js";
import { view } from "./ironrdp/element.js";
import { setUpTouch } from "./touch.js";

export { showDesktop } from "./ironrdp/connection.js";
export { keepNaturalSize } from "./ironrdp/natural-size.js";
export { client, focusNewScreen, focusScreen, followsClipboard, hasFocus } from "./ironrdp/element.js";

setUpTouch(view);

export const wantedSize = () => sizeFor(byId("stage"), view);
