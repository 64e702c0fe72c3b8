/*
 * The printer that the RDP client offers to Windows hosts; xrdp ignores it. The client joins the sound channel only if
 * it has a printer, so the page always gives it one. The gateway withholds it from the host if downloads are blocked.
 */

/** Part of Windows since Windows 10 and Server 2016. The client's default driver produces PostScript. */
export const PRINTER_DRIVER = "Microsoft Print to PDF";
export const PRINTER_NAME = "Usher-PDF";

// For all open jobs together. It equals the client's limit for one job.
const MAX_BYTES = 128 << 20;
const MAX_OPEN_JOBS = 16;
const SIGNATURE = "%PDF-";

/**
 * Returns the callbacks that collect the print jobs of one connection.
 * @param {AbortSignal} ended
 * @param {(pdf: Blob) => void} offer
 * @param {(reason: "printFailed") => void} refuse
 */
export function collectPrintJobs(ended, offer, refuse) {
  /** @type {Map<number, { chunks: Uint8Array<ArrayBuffer>[], size: number }>} */
  const jobs = new Map();
  const fail = (/** @type {number} */ id) => jobs.delete(id) && refuse("printFailed");
  // Defect: the client says nothing about the jobs that are open when a connection ends.
  // Remove when it calls onJobError for them.
  ended.addEventListener("abort", () => jobs.forEach((job, id) => job.size > 0 && fail(id)));
  return {
    onJobStart(/** @type {number} */ id) {
      if (jobs.set(id, { chunks: [], size: 0 }).size > MAX_OPEN_JOBS) {
        fail(id);
      }
    },
    onJobData(/** @type {number} */ id, /** @type {Uint8Array<ArrayBuffer>} */ chunk) {
      const job = jobs.get(id);
      if ([...jobs.values()].reduce((sum, { size }) => sum + size, chunk.length) > MAX_BYTES) {
        fail(id);
      } else if (job && chunk.length > 0) {
        job.chunks.push(chunk);
        job.size += chunk.length;
      }
    },
    async onJobComplete(/** @type {number} */ id) {
      const pdf = new Blob(jobs.get(id)?.chunks, { type: "application/pdf" });
      jobs.delete(id);
      if (await pdf.slice(0, SIGNATURE.length).text() === SIGNATURE) {
        offer(pdf);
      } else if (pdf.size > 0) {
        refuse("printFailed");
      }
    },
    onJobError: fail
  };
}
