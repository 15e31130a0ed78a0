package io.ottla.broker.api.discovery;

import java.util.Optional;

/** A broker, with its address on one listener. */
public record Node(int id, String host, int port, Optional<String> rack, boolean fenced) {}
