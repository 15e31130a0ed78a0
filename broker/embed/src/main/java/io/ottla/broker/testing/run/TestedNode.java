package io.ottla.broker.testing.run;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.net.dispatch.HandlerCall;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.node.BrokerInsides;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.fault.FaultBook;
import io.ottla.broker.testing.fault.FaultyCalls;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.dirs.CleanShutdownMarker;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/** One run of a broker that a test controls. Any thread may use it; one at a time kills or closes it. */
public final class TestedNode implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private final NodeConfig settings;
    private final Cable cable = new Cable();
    private final List<Server> servers = new ArrayList<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile HandlerTable handlers;

    /** Null during the start. */
    private volatile BrokerInsides insides;

    private TestedNode(NodeConfig settings) {
        this.settings = settings;
    }

    /** Starts a broker, and returns when it serves clients. */
    public static TestedNode start(NodeConfig settings, FaultBook faults, Consumer<Throwable> onFatal) {
        TestedNode node = new TestedNode(settings);
        node.insides = BrokerInsides.start(settings, real -> node.rigged(real, faults), onFatal);
        return node;
    }

    private Machine rigged(Machine real, FaultBook faults) {
        Function<HandlerTable, HandlerCall> withFaults = offered -> {
            handlers = offered;
            return new FaultyCalls(faults, () -> insides == null ? TopicsImage.EMPTY : image().topics(), end);
        };
        return new RiggedMachine(
                real, server -> cabled(server, withFaults), server -> cabled(server, HandlerTable::call));
    }

    private Server cabled(Server real, Function<HandlerTable, HandlerCall> calls) {
        servers.add(real);
        return new CabledServer(real, cable, calls);
    }

    public int id() {
        return settings.node().nodeId();
    }

    public NodeConfig settings() {
        return settings;
    }

    public BrokerInsides insides() {
        return insides;
    }

    /** The cluster as this broker knows it. */
    public ClusterImage image() {
        return insides.controller().image();
    }

    /** Sends a request past the cable and the faults, in the newest version. */
    public ApiMessage ask(ApiMessage request) throws NotYetException {
        return answer(OwnCall.begin(
                handlers, settings.network().interBrokerListenerName(), request, System.currentTimeMillis()));
    }

    /** Waits for work of this broker. */
    public <T> T answer(Future<T> work) throws NotYetException {
        return Patience.result(work, ANSWER_TIMEOUT, "broker " + id() + " does not respond");
    }

    public boolean isConnected() {
        return cable.isWhole() && !end.isDone();
    }

    public void isolate() {
        cable.cut();
    }

    public void reconnect() {
        cable.mend();
    }

    /**
     * Ends the node as a crash would. Threads cannot be killed, so the node leaves the network first, and then stops
     * unseen. Its next start finds no sign of a clean stop.
     */
    public void kill() throws InterruptedException, IOException {
        cable.die();
        for (Server server : servers) {
            server.drain(Duration.ZERO);
        }
        close();
        for (Path folder : settings.storage().logDirs()) {
            Path marker = folder.resolve(CleanShutdownMarker.FILE_NAME);
            // After a failed stop, a journal's barrier may have this name.
            if (Files.isRegularFile(marker)) {
                Files.delete(marker);
            }
        }
    }

    /** Stops the node. A second call does nothing. */
    @Override
    public void close() {
        if (!cable.isWhole()) {
            cable.die();
        }
        end.complete(null);
        insides.running().close();
    }
}
