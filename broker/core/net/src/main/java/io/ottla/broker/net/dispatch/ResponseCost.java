package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;

/**
 * Estimates the heap that a request takes beyond its {@link ElementCost}, before any work begins. For example,
 * ListGroups has a few bytes, but its response grows with the groups of the node. Called by all I/O loops for each
 * request, so it must be quick.
 */
@FunctionalInterface
public interface ResponseCost {
    ResponseCost NONE = (key, version, request) -> 0;

    long bytesOf(ApiKey key, int version, ApiMessage request);
}
