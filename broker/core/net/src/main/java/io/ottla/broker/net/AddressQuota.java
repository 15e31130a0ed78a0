package io.ottla.broker.net;

import java.net.InetAddress;

/** Limits how often an IP address may connect. Called by the I/O loops that accept connections. */
@FunctionalInterface
public interface AddressQuota {
    AddressQuota NONE = address -> 0;

    /** Charges a new connection. Returns 0 to serve it, or else the milliseconds after which it is closed unread. */
    long charge(InetAddress address);
}
