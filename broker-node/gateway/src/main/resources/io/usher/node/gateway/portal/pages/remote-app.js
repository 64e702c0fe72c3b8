// A tab cannot show a RemoteApp, so its tile downloads the .rdp file.

/** @typedef {{ id: string, fileOnly?: boolean }} Tile */

/**
 * Handles a click among the tiles.
 * @param {MouseEvent} event
 * @param {Tile[]} tiles
 * @param {(tile: Tile) => void} download
 */
export function downloadIfRemoteApp(event, tiles, download) {
  const link = /** @type {Element} */ (event.target).closest("a");
  const tile = link && tiles.find(({ id }) => id === new URLSearchParams(link.search).get("resource"));
  if (tile?.fileOnly) {
    event.preventDefault();
    download(tile);
  }
}
