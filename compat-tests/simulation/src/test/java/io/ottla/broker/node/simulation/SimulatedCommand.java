package io.ottla.broker.node.simulation;

import io.ottla.broker.cli.balance.Balancer;
import io.ottla.broker.cli.balance.Goal;
import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.controller.balance.BalanceException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A command of {@code ottla}, which runs while the cluster's time passes. */
final class SimulatedCommand implements BrokerCalls, ClientClock {
    static final List<PeerAddress> BOOTSTRAP = List.of(new PeerAddress(ClusterPlan.HOST + 1, ClusterPlan.BROKER_PORT));
    private static final List<String> CONNECTION =
            List.of("--bootstrap-server", BOOTSTRAP.getFirst().toString());

    private final SimulatedCluster cluster;
    private final Coroutine code;
    private final List<String> output = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private Optional<ApiKey> forbidden = Optional.empty();
    private final Map<ApiKey, Long> stallsMs = new EnumMap<>(ApiKey.class);
    private final Set<PeerAddress> known = new LinkedHashSet<>(BOOTSTRAP);
    private final Map<Integer, PeerAddress> running = new TreeMap<>();
    private boolean hasStalled;
    private int firstPollMs = 4;

    interface Program {
        void run(SimulatedCommand command, Consumer<String> out) throws IOException, InterruptedException;
    }

    /** {@code ottla balance --apply} or {@code ottla drain --apply}. */
    SimulatedCommand(SimulatedCluster cluster, Goal goal, Optional<Long> bytesPerSecond) {
        this(
                cluster,
                (command, out) -> new Balancer(new ClusterAdmin(command, CONNECTION, 0), command, out)
                        .apply(goal, bytesPerSecond));
    }

    SimulatedCommand(SimulatedCluster cluster, Program program) {
        this.cluster = cluster;
        code = new Coroutine(() -> {
            try {
                program.run(this, output::add);
            } catch (BalanceException | IOException | InterruptedException e) {
                failure = Optional.of(e.getMessage());
            }
        });
        resumeIn(0);
    }

    /** Waits for the end, and returns the last line or the error. */
    String result() {
        cluster.runUntil("the command ends", 200_000, code::isOver);
        return failure.orElseGet(output::getLast);
    }

    boolean isOver() {
        return code.isOver();
    }

    boolean hasSucceeded() {
        return isOver() && failure.isEmpty();
    }

    void kill() {
        code.kill();
    }

    /** Lets a command with many requests take less virtual time, which makes its simulation cheaper. */
    void hurry() {
        firstPollMs = 1;
    }

    /** Makes all brokers bootstrap servers. */
    void knowAllBrokers() {
        cluster.brokers().forEach(id -> known.add(new PeerAddress(ClusterPlan.HOST + id, ClusterPlan.BROKER_PORT)));
    }

    SimulatedCommand withoutRightTo(ApiKey api) {
        forbidden = Optional.of(api);
        return this;
    }

    /** Lets the cluster run until the command is about to send this request, which it then sends late. */
    SimulatedCommand stallBefore(ApiKey api, long ms) {
        stallsMs.put(api, ms);
        cluster.runUntil("the command stalls", 200_000, () -> hasStalled);
        return this;
    }

    /** The lines so far. */
    String output() {
        return String.join("\n", output);
    }

    @Override
    public ApiMessage send(int brokerId, Call call) throws IOException {
        if (forbidden.equals(Optional.of(call.api()))) {
            throw new BalanceException("no right");
        }
        if (stallsMs.containsKey(call.api())) {
            hasStalled = true;
            sleep(stallsMs.remove(call.api()));
        }
        return send(brokerId, call.api(), call.api().versions().highest(), call.newest());
    }

    ApiMessage send(int brokerId, ApiKey api, int version, ApiMessage request) throws IOException {
        SimulatedProcess node = (brokerId == ANY ? known.stream() : Stream.ofNullable(running.get(brokerId)))
                .flatMap(address -> cluster.running(cluster.portAt(address).address).stream())
                .filter(SimulatedProcess::isServing)
                .findFirst()
                .orElseThrow(() -> new IOException("connection refused"));
        List<ApiMessage> answers = new ArrayList<>();
        node.handle(api, version, request, answers::add);
        for (int ms = firstPollMs; answers.isEmpty(); ms *= 2) {
            if (node.hasEnded() || ms > ClusterAdmin.ANSWER_TIMEOUT_MS) {
                throw new IOException("no answer");
            }
            sleep(ms);
        }
        if (answers.getFirst() instanceof MetadataResponse metadata) {
            running.clear();
            metadata.brokers().forEach(each -> running.put(each.nodeId(), new PeerAddress(each.host(), each.port())));
            known.addAll(running.values());
        }
        return answers.getFirst();
    }

    @Override
    public long nowMs() {
        return steadyMs();
    }

    @Override
    public long steadyMs() {
        return cluster.network().nowMs();
    }

    @Override
    public void sleep(long ms) {
        resumeIn(ms);
        code.suspend();
    }

    private void resumeIn(long ms) {
        cluster.network().later(ms, () -> {
            if (!code.isOver()) {
                code.resume();
            }
        });
    }
}
