package io.ottla.broker.net;

import java.net.InetSocketAddress;

/** An open listener, with the address and port that it is bound to. */
public record BoundListener(String name, InetSocketAddress address) {}
