package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.net.dispatch.ApiHandler;
import java.util.List;

/**
 * One feature of a broker. Its constructor takes the parts that it needs. {@link BrokerRole} then calls the methods
 * below in their order, each for all parts, on the thread that starts the node.
 *
 * <p>A part that starts something adds its stop to {@link Node#parts} at once. A failed start thus stops only what has
 * been started.
 */
interface BrokerPart {
    /** Adds the part's listeners for images of the cluster's metadata. */
    default void follow(ControllerAccess cluster) {}

    /** The handlers of the part's APIs. */
    default List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        return List.of();
    }

    /** Starts the work that must run before the broker registers. */
    default void beforeJoin(ControllerAccess cluster) {}

    /** The broker is registered. A stop that is added here runs before the broker waits for requests in flight. */
    default void afterJoin() {}

    /** Clients are let in. Timeouts start only now, because clients could not send heartbeats before. */
    default void begin() {}

    /**
     * The part's present faults. Unlike the steps above, this is called at any time and on any thread. It waits for no
     * shard and no disk.
     */
    default List<Sign> signs() {
        return List.of();
    }
}
