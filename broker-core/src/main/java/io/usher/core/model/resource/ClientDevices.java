package io.usher.core.model.resource;

/**
 * The devices that a resource's .rdp files ask an RDP client to use.
 *
 * @param multipleMonitors whether the session spans all monitors
 * @param microphone whether the session can record from the microphone
 */
public record ClientDevices(boolean multipleMonitors, boolean microphone) {
    public static final ClientDevices NONE = new ClientDevices(false, false);
}
