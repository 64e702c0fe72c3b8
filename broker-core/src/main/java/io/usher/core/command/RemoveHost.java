package io.usher.core.command;

import io.usher.core.model.host.HostId;

/** Removes a host. Refused unless the host is lost; its sessions end, and its certificates are revoked. */
public record RemoveHost(HostId id) implements Command {}
