package io.ottla.broker.node.simulation;

import io.ottla.broker.cli.balance.Balancer;
import io.ottla.broker.cli.balance.Goal;
import io.ottla.broker.control.balance.AdminCalls;
import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.controller.balance.BalanceException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A command of {@code ottla}, which runs while the cluster's time passes. */
final class SimulatedCommand implements AdminCalls, ClientClock {
    static final List<PeerAddress> BOOTSTRAP = List.of(new PeerAddress(ClusterPlan.HOST + 1, ClusterPlan.BROKER_PORT));

    private final SimulatedCluster cluster;
    private final Coroutine code;
    private final List<String> output = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private Optional<ApiKey> forbidden = Optional.empty();
    private final Map<ApiKey, Long> stallsMs = new EnumMap<>(ApiKey.class);
    private boolean hasStalled;

    interface Program {
        void run(SimulatedCommand command, Consumer<String> out) throws IOException, InterruptedException;
    }

    /** {@code ottla balance --apply} or {@code ottla drain --apply}. */
    SimulatedCommand(SimulatedCluster cluster, Goal goal, Optional<Long> bytesPerSecond) {
        this(
                cluster,
                (command, out) -> new Balancer(new ClusterAdmin(command, BOOTSTRAP, 0), command, out)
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

    void kill() {
        code.kill();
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
    @SuppressWarnings("unchecked")
    public <R> R ask(List<PeerAddress> anyOf, PeerCall<R> call) throws IOException {
        if (forbidden.equals(Optional.of(call.api()))) {
            throw new BalanceException("no right");
        }
        if (stallsMs.containsKey(call.api())) {
            hasStalled = true;
            sleep(stallsMs.remove(call.api()));
        }
        SimulatedProcess node = anyOf.stream()
                .flatMap(address -> cluster.running(cluster.portAt(address).address).stream())
                .filter(SimulatedProcess::isServing)
                .findFirst()
                .orElseThrow(() -> new IOException("connection refused"));
        List<ApiMessage> answers = new ArrayList<>();
        int version = call.versions().highest();
        node.handle(call.api(), version, call.body().apply(version), answers::add);
        for (int ms = 4; answers.isEmpty(); ms *= 2) {
            if (node.hasEnded() || ms > call.timeoutMs()) {
                throw new IOException("no answer");
            }
            sleep(ms);
        }
        return (R) answers.getFirst();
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

    @Override
    public String adviceOnRights() {
        return "ask an administrator";
    }
}
