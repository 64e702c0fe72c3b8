// The screen of a user's own desktop, which has more than one that is shared with the help desk.
export * from "./screen.js";
export { choosePipeline } from "./graphics-choice.js";
export { isLineSlow, whenLineIsSlow } from "./line-speed.js";
export { arrangeMonitors, useMonitors } from "./monitors.js";
