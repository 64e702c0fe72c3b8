// Asks the host for other monitors (MS-RDPEDISP).
import { fourBytes } from "../bytes.js";

export const DISPLAY_CONTROL = "Microsoft::Windows::RDS::DisplayControl";

const MONITOR_LAYOUT = 2;
const [HEADER, MONITOR_BYTES] = [16, 40];
/** Physical width and height, orientation, and two scales in percent. */
const UNSCALED = [0, 0, 0, 100, 100];

/** @param {import("./rectangles.js").Size[]} sizes the primary monitor, and those to its right */
export function monitorLayout(sizes) {
  let right = 0;
  const monitors = sizes.flatMap(({ width, height }, index) => {
    right += width;
    return [Number(index === 0), right - width, 0, width, height, ...UNSCALED];
  });
  return [MONITOR_LAYOUT, HEADER + MONITOR_BYTES * sizes.length, MONITOR_BYTES, sizes.length, ...monitors]
    .flatMap(fourBytes);
}
