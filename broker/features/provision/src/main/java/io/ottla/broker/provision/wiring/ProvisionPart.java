package io.ottla.broker.provision.wiring;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OwnCalls;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.Additions;
import io.ottla.broker.provision.ProvisionSettings;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.shard.Waiting;
import io.ottla.broker.text.LogText;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.team.TeamLedger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the topics and users that the settings declare. Loaded only if there are any.
 *
 * <p>The only controller of a cluster does so before it lets clients in. Any other broker needs its own listener to ask,
 * so it tries on another thread until all is there, and only its readiness waits.
 */
public final class ProvisionPart implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(ProvisionPart.class);

    private static final int PATIENCE_MS = 30_000;
    private static final long FIRST_PAUSE_MS = 50;
    private static final long PAUSE_MAX_MS = 1_000;

    /** The pause while all problems need an operator. */
    private static final long LONG_PAUSE_MS = 30_000;

    private final Node node;
    private Broker broker;
    private Optional<OtherBrokers> others;
    private Declared declared;
    private Additions additions;

    /** Completes when readiness has no more reason to wait. */
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    /** Those of the last attempt. Empty once all is there. */
    private volatile List<Problem> problems =
            List.of(new Problem("the declared resources", "the cluster has yet to respond", true));

    private HandlerTable ownHandlers;

    ProvisionPart(Node node) {
        this.node = node;
    }

    @Override
    public void open(Broker opened) {
        broker = opened;
        others = broker.replication().others();
        declared = ProvisionSettings.of(node.settings());
        additions = new Additions(NeededMechanisms.of(node.settings().configs().given()), declared);
    }

    /** Automatic creation leaves pending names to this part. A topic that a client asks for after its deletion returns as it is declared. */
    @Override
    public void follow(ControllerAccess cluster) {
        node.hooks()
                .reserveTopics(
                        names -> names.stream().filter(additions::isPending).collect(Collectors.toSet()));
        for (Declared.Topic each : declared.topics()) {
            NewTopic topic = each.toCreate();
            node.hooks()
                    .planTopic(
                            topic.name(),
                            () -> new CreateTopics.NewTopic(
                                    topic.name(),
                                    topic.partitions(),
                                    (short) topic.replicas(),
                                    List.of(),
                                    topic.configs()));
        }
    }

    @Override
    public void beforeJoin(ControllerAccess cluster) {
        ownHandlers = broker.localHandlers();
    }

    /** What the next start would add. Blocks, since it reads the files again. */
    public Declared declaredNow() {
        try {
            return ProvisionSettings.of(node.settings());
        } catch (SettingsException beingEdited) {
            return declared;
        }
    }

    @Override
    public void afterJoin() {
        if (decidesAlone()) {
            attempt(node.threads(), Optional.empty(), ProvisionPart::stopsStart);
            problems.stream().filter(ProvisionPart::stopsStart).findFirst().ifPresent(problem -> {
                throw new BrokerStartException(shown(problem), null);
            });
        }
    }

    /** A team that has used up its limit must not keep the node from starting. */
    private static boolean stopsStart(Problem problem) {
        return !problem.mayPass()
                && !TeamLedger.isRefusal(problem.text())
                && !problem.place().equals(ProvisionSettings.VARIABLE)
                && !problem.place().equals(Additions.EXISTING);
    }

    private boolean decidesAlone() {
        if (others.isEmpty()) {
            return true;
        }
        var quorum = broker.network().controller().quorum();
        boolean needsPlugIn = declared.hasAcls()
                && ForeignClasses.hasAuthorizer(node.settings().configs().given());
        return quorum.voters().size() == 1 && quorum.leaderId().orElse(-1) == node.id() && !needsPlugIn;
    }

    @Override
    public void begin() {
        if (problems.isEmpty()) {
            return;
        }
        Optional<PeerCalls> peers = others.map(_ -> broker.network().ownConnections());
        CompletableFuture<Void> ended = new CompletableFuture<>();
        node.threads().startWaiter("provision", waiting -> {
            try {
                keepTrying(waiting, peers);
            } finally {
                ended.complete(null);
            }
        });
        node.parts().add("The declared resources", () -> {
            stopping.complete(null);
            peers.ifPresent(PeerCalls::close);
            node.threads().await(ended, PATIENCE_MS);
        });
    }

    /** Holds up the end of the start, and so the ready line and {@code /readyz}. */
    @Override
    public void settle() throws InterruptedException {
        node.progress().awaitWhileServing(settled, PATIENCE_MS, "creating the declared resources");
        settled.complete(null);
        if (!problems.isEmpty()) {
            LOG.warn("Some declared resources are missing. The broker serves without them, and keeps trying");
        }
    }

    private void keepTrying(Waiting waiting, Optional<PeerCalls> peers) {
        long pauseMs = FIRST_PAUSE_MS;
        while (!problems.isEmpty() && pause(waiting, pauseMs)) {
            attempt(waiting, peers, problem -> false);
            pauseMs = mayPass() ? Math.min(2 * pauseMs, PAUSE_MAX_MS) : LONG_PAUSE_MS;
        }
    }

    private void attempt(Waiting waiting, Optional<PeerCalls> peers, Predicate<Problem> isFatal) {
        BrokerCalls brokers = peers.isEmpty() || decidesAlone()
                ? new OwnCalls(node, ownHandlers, PATIENCE_MS, waiting)
                : new NodeClient(peers.get(), others.orElseThrow()::addressOf, PATIENCE_MS, waiting)
                        .preferring(node.id());
        List<Problem> before = problems;
        problems = additions.attempt(brokers, isFatal);
        if (!problems.isEmpty() && !problems.equals(before) && !stopping.isDone()) {
            LOG.info("Not yet as declared: {}", shown(problems.getFirst()));
        }
        if (!mayPass() || others.isEmpty()) {
            settled.complete(null);
        }
    }

    private boolean mayPass() {
        return problems.stream().anyMatch(Problem::mayPass);
    }

    /** Returns false if the node stops. */
    private boolean pause(Waiting waiting, long pauseMs) {
        try {
            waiting.await(stopping, pauseMs);
            return false;
        } catch (TimeoutException | ExecutionException over) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public List<Sign> signs() {
        List<Problem> last = problems;
        return last.isEmpty() || !settled.isDone()
                ? List.of()
                : List.of(Sign.ofBroker(
                        Sign.Type.DECLARED_MISSING, last.size(), last.getFirst().place()));
    }

    private static String shown(Problem problem) {
        return problem.place() + ": " + LogText.printable(problem.text());
    }
}
