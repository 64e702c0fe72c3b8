package io.usher.node.rdp;

/** Why a client is refused or its connection ends. */
public interface Reason {
    /** In lower case with underscores, as logs, metrics and the portal's pages have it. */
    String code();

    /** A reason that is not the gateway's own, such as an error of the brokers or the fault of a ticket. */
    record Other(String code) implements Reason {}
}
