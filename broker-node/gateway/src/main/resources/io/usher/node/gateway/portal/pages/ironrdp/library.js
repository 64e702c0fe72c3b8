// The only module that imports IronRDP, with the types of what the page uses. The build adds the folder "rdp".
// @ts-expect-error not among the sources
import * as rdp from "../rdp/iron-remote-desktop-rdp.js";
// @ts-expect-error not among the sources
import "../rdp/iron-remote-desktop.js";

/** @typedef {{ width: number, height: number }} Size */
/** @typedef {{ addText(type: string, text: string): void }} ClipboardData */
/**
 * @typedef {object} Session
 * @property {(transaction: object) => void} applyInputs
 * @property {() => void} releaseAllInputs
 * @property {(scroll: boolean, num: boolean, caps: boolean, kana: boolean) => void} synchronizeLockKeys
 * @property {(data: ClipboardData) => Promise<void>} onClipboardPaste
 */
/**
 * @typedef {object} ConfigBuilder
 * @property {(name: string) => ConfigBuilder} withUsername
 * @property {(password: string) => ConfigBuilder} withPassword
 * @property {(host: string) => ConfigBuilder} withDestination
 * @property {(url: string) => ConfigBuilder} withProxyAddress
 * @property {(token: string) => ConfigBuilder} withAuthToken
 * @property {(size: Size) => ConfigBuilder} withDesktopSize
 * @property {(extension: object) => ConfigBuilder} withExtension
 * @property {() => object} build
 */
/**
 * @typedef {object} Client
 * @property {() => ConfigBuilder} configBuilder
 * @property {(config: object) => Promise<{ run(): Promise<unknown> }>} connect
 * @property {(provider: object) => import("../files.js").Provider} enableFileTransfer
 * @property {(isOn: boolean) => void} setEnableAutoClipboard
 * @property {(scale: string) => void} setScale
 * @property {(isVisible: boolean) => void} setVisibility
 * @property {() => void} shutdown
 */

/**
 * @type {{
 *   Backend: {
 *     ClipboardData: new () => ClipboardData,
 *     DeviceEvent: Record<string, (...values: number[]) => unknown>,
 *     InputTransaction: new () => { addEvent(event: unknown): void },
 *     SessionBuilder: new () => object
 *   },
 *   RdpFileTransferProvider: new () => { setSession(session: Session): void },
 *   init(logLevel: string): Promise<void>,
 *   displayControl(isOn: boolean): object,
 *   enableCredssp(isOn: boolean): object,
 *   outboundMessageSizeLimit(bytes: number): object,
 *   printerName(name: string): object,
 *   printerDriverName(name: string): object,
 *   printJobStreamCallbacks(callbacks: object): object
 * }}
 */
export const ironRdp = rdp;
