package io.ottla.broker.coordinator.share.client;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The way to the share coordinators of other brokers.
 *
 * @param addresses takes the id of a broker; empty if that is not registered
 * @param timeoutMs how long a request waits for its answer
 */
public record CoordinatorLink(PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses, int timeoutMs) {}
