package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.api.discovery.AutoCreation;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.config.ProvisionSettings;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.console.action.Declarations;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.meter.RequestErrors;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.Additions;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.shard.Waiting;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Acl;
import io.ottla.controller.decide.CreateTopics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the topics and users that the settings declare. Loaded only if there are any.
 *
 * <p>The only controller of a cluster does so before it lets clients in. Any other broker needs its own listener to ask,
 * so it tries on another thread until all is there, and only its readiness waits.
 */
final class ProvisionWiring implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(ProvisionWiring.class);

    private static final int PATIENCE_MS = 30_000;
    private static final long FIRST_PAUSE_MS = 50;
    private static final long PAUSE_MAX_MS = 1_000;

    /** The pause while all problems need an operator. */
    private static final long LONG_PAUSE_MS = 30_000;

    private final Node node;
    private final NetworkWiring network;
    private final Optional<OtherBrokers> others;
    private final Declared declared;
    private final Additions additions;

    /** Completes when readiness has no more reason to wait. */
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    /** Those of the last attempt. Empty once all is there. */
    private volatile List<Problem> problems =
            List.of(new Problem("the declared resources", "the cluster has yet to respond", true));

    private HandlerTable ownHandlers;

    ProvisionWiring(Node node, NetworkWiring network, Optional<OtherBrokers> others) {
        this.node = node;
        this.network = network;
        this.others = others;
        this.declared = ProvisionSettings.of(node.settings());
        this.additions =
                new Additions(NeededMechanisms.of(node.settings().configs().given()), declared);
    }

    /** @param handlers these must forward nothing to another controller */
    void askThrough(HandlerTable handlers) {
        ownHandlers = handlers;
    }

    /** The names that automatic creation must leave to this part for now. */
    AutoCreation.Reservation pendingNames() {
        return names -> names.stream().filter(additions::isPending).collect(Collectors.toSet());
    }

    /** With these, a topic that a client asks for after its deletion returns as it is declared. */
    Map<String, Supplier<CreateTopics.NewTopic>> plannedTopics() {
        Map<String, Supplier<CreateTopics.NewTopic>> planned = new HashMap<>();
        for (Declared.Topic each : declared.topics()) {
            NewTopic topic = each.toCreate();
            planned.put(
                    topic.name(),
                    () -> new CreateTopics.NewTopic(
                            topic.name(), topic.partitions(), (short) topic.replicas(), List.of(), topic.configs()));
        }
        return planned;
    }

    /** Tells the console what the next start would add. Blocks, since it reads the files again. */
    Declarations declarations() {
        Declared next = declaredNow();
        Set<String> withPassword = new HashSet<>();
        Set<Acl> acls = new HashSet<>();
        Map<String, Set<String>> quotas = new HashMap<>();
        for (Declared.User user : next.users()) {
            user.password().ifPresent(unused -> withPassword.add(user.name()));
            user.acls().orElse(List.of()).forEach(acl -> acls.add(acl.withCanonicalHost()));
            quotas.put(user.name(), user.quotas().orElse(Map.of()).keySet());
        }
        Map<String, Set<String>> groups = new HashMap<>();
        next.groups()
                .forEach(group ->
                        groups.put(group.name(), group.config().orElse(Map.of()).keySet()));
        Set<String> topics = next.topics().stream().map(Declared.Topic::name).collect(Collectors.toSet());
        return new Declarations(topics, withPassword, acls, quotas, groups);
    }

    private Declared declaredNow() {
        try {
            return ProvisionSettings.of(node.settings());
        } catch (SettingsException beingEdited) {
            return declared;
        }
    }

    @Override
    public void afterJoin() {
        if (decidesAlone()) {
            attempt(node.threads(), Optional.empty(), ProvisionWiring::stopsStart);
            problems.stream().filter(ProvisionWiring::stopsStart).findFirst().ifPresent(problem -> {
                throw new BrokerStartException(shown(problem), null);
            });
        }
    }

    private static boolean stopsStart(Problem problem) {
        return !problem.mayPass()
                && !problem.place().equals(ProvisionSettings.VARIABLE)
                && !problem.place().equals(Additions.EXISTING);
    }

    private boolean decidesAlone() {
        if (others.isEmpty()) {
            return true;
        }
        var quorum = network.controller().quorum();
        boolean needsPlugIn = declared.hasAcls()
                && ForeignClasses.hasAuthorizer(node.settings().configs().given());
        return quorum.voters().size() == 1 && quorum.leaderId().orElse(-1) == node.id() && !needsPlugIn;
    }

    @Override
    public void begin() {
        if (problems.isEmpty()) {
            return;
        }
        // Under this name, a refusal is not shown as the error of a client.
        Optional<PeerCalls> peers =
                others.map(any -> network.connections(network.toBrokers().named(RequestErrors.CONSOLE_CLIENT_ID)));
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

    /** Holds up the end of the start, and so the ready line and {@code /readyz}. Called after {@link #begin}. */
    void awaitSettled() throws InterruptedException {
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
