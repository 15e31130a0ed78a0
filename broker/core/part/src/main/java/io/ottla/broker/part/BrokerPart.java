package io.ottla.broker.part;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A part of a node, which a {@link Feature} has made. The thread that starts the node calls the methods below in their
 * order, each for all parts. A part implements only those that it needs.
 *
 * <pre>
 *   phase   on each node     only on a broker
 *   bind    bind
 *   open                     extendLogs, open
 *           watch, attach
 *                            followLogs, follow, handlers, beforeJoin, afterJoin, begin, settle
 *   serve   serve, ready
 * </pre>
 *
 * <p>The broker's own parts, such as its groups, take the same steps from {@link #follow} to {@link #begin}.
 *
 * <p>A part that starts something adds its stop to {@link Node#parts} at once. A failed start thus stops only what has
 * been started.
 */
public interface BrokerPart {
    /**
     * Binds the part's ports. Nothing has been written yet, so a start that finds a port taken changes nothing.
     *
     * @param tls empty if no listener has TLS
     */
    default void bind(Optional<TlsEndpoints> tls) throws IOException {}

    /** Changes how partitions are stored or copied. Called before the coordinators exist, and before any log opens. */
    default void extendLogs(PartitionService partitions, Replication replication) {}

    /** Prepares the part's work. The broker has all its own parts now, but none of them runs. */
    default void open(Broker broker) {}

    /** All parts are open. The node has yet to read its metadata, open a log or accept a connection. */
    default void watch(OpenNode opened) {}

    /** The node's controller is open. Returns the controller that the node shall use, which may wrap the given one. */
    default Controller attach(Controller controller, ControllerSettings settings) {
        return controller;
    }

    /** Like {@link #follow}, for what {@link #extendLogs} has added. These listeners come before the coordinators'. */
    default void followLogs(ControllerAccess cluster) {}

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

    /** Waits for work that needs a serving broker, and that must be done before the node calls itself ready. */
    default void settle() throws InterruptedException {}

    /** Begins to serve the ports that {@link #bind} has bound. */
    default void serve(OpenNode opened, Controller controller) {}

    /** All ports of the node serve. A stop that is added here is the first to run. */
    default void ready() {}

    /** The part's HTTP port, if it has one. Called after {@link #ready}. */
    default Optional<WebPort> webPort() {
        return Optional.empty();
    }

    /**
     * The part's present faults. Unlike the steps above, this is called at any time after {@link #handlers}, and on any
     * thread. It waits for no shard and no disk.
     */
    default List<Sign> signs() {
        return List.of();
    }
}
