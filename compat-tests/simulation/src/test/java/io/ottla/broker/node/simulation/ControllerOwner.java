package io.ottla.broker.node.simulation;

import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ImageListener;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.driver.ControllerTurns;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.FeatureRange;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The thread of a simulated node's controller, and the controller as the node sees it. */
final class ControllerOwner extends Owner implements Controller {
    private static final int THREAD_ID = -2;

    final DiskWaits waits;
    private final DiskSpeed speed;
    private final ControllerTurns turns;
    private final Controller real;
    private final MainThread main;
    private final ClusterPlan plan;

    /** Nodes ask for this with each message, and only a turn changes it. Null until they do. */
    private QuorumInfo quorum;

    ControllerOwner(ControllerTurns turns, MainThread main, ClusterPlan plan, LongSupplier clockMs, DiskSpeed speed) {
        this.waits = new DiskWaits(clockMs, THREAD_ID);
        this.speed = speed;
        this.plan = plan;
        this.turns = turns;
        this.real = turns.controller();
        this.main = main;
    }

    @Override
    long workAtMs() {
        return waits.workAtMs(turns.dueMs());
    }

    @Override
    void work() {
        quorum = null;
        waits.work(this::takeTurn, speed.isSlow(SimulatedDisk.Operation.FORCE));
        quorum = null;
    }

    private void takeTurn() {
        try {
            turns.take();
        } catch (IOException fatal) {
            throw new UncheckedIOException(fatal);
        }
    }

    @Override
    public void close() {
        real.close();
        main.await(turns.stopped()::isDone, NEVER);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <R> void submit(Command<R> command, CommandReply<R> reply) {
        real.submit(
                command instanceof RegisterBroker broker && plan.passesForKafka(broker.brokerId())
                        ? (Command<R>) asKafka(broker)
                        : command,
                reply);
    }

    private static RegisterBroker asKafka(RegisterBroker own) {
        SortedMap<String, FeatureRange> features = new TreeMap<>(own.features());
        features.keySet().removeIf(name -> name.startsWith("ottla."));
        return new RegisterBroker(
                own.brokerId(),
                own.clusterId(),
                own.incarnationId(),
                own.listeners(),
                features,
                own.rack(),
                own.logDirs(),
                own.previousBrokerEpoch());
    }

    @Override
    public ClusterImage image() {
        return real.image();
    }

    @Override
    public void addListener(ImageListener listener) {
        real.addListener(listener);
    }

    @Override
    public Map<Uuid, Integer> epochsOfDeletedTopics() {
        return real.epochsOfDeletedTopics();
    }

    @Override
    public Set<Uuid> deletedTopics() {
        return real.deletedTopics();
    }

    @Override
    public QuorumInfo quorum() {
        quorum = quorum == null ? real.quorum() : quorum;
        return quorum;
    }

    @Override
    public SortedMap<String, Short> finalizedFeatures() {
        return real.finalizedFeatures();
    }
}
