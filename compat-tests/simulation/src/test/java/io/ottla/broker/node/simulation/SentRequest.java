package io.ottla.broker.node.simulation;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import java.util.function.Consumer;

/**
 * A request in the simulated network.
 *
 * @param connection equal for the requests that share a connection
 * @param answered gets the response when it leaves the node
 * @param broken runs instead if the node closes the connection
 */
record SentRequest(
        Object connection, ApiKey api, int version, ApiMessage body, Consumer<ApiMessage> answered, Runnable broken) {}
