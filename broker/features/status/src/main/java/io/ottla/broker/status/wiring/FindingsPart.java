package io.ottla.broker.status.wiring;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.broker.status.watch.ClusterFindings;
import io.ottla.broker.status.watch.CountsField;
import io.ottla.broker.status.watch.FindingCounts;
import io.ottla.broker.status.watch.KeptSurvey;
import io.ottla.broker.status.watch.OwnSurvey;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** This broker's survey of the cluster, for the metrics of all brokers. Nothing is made until one of them is scraped. */
public final class FindingsPart implements BrokerPart, OwnQuestion {
    private final Node node;
    private Broker broker;
    private Lazy<Surveys> surveys;
    private volatile boolean isServing;

    /** A class of its own, so that a start loads nothing of the survey. */
    private final class Surveys {
        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        private final OwnSurvey survey = new OwnSurvey(node, broker);
        private final KeptSurvey kept = new KeptSurvey(survey, threads, node.machine()::steadyMs);
        private final PeerCalls peers = broker.network().ownConnections();

        CompletableFuture<List<RawTaggedField>> answer() {
            return kept.counts().thenApply(CountsField::of);
        }

        Optional<FindingCounts> ofCluster() {
            NodesImage nodes = broker.partitions().views().current().image().nodes();
            List<Integer> running = nodes.allBrokers().stream()
                    .map(BrokerRegistration::id)
                    .filter(nodes::isActive)
                    .toList();
            var others = new NodeClient(peers, broker.replication()::addressOf, GroupLags.ANSWER_TIMEOUT_MS);
            return new ClusterFindings(node.id(), running, others, kept).read();
        }

        void close() {
            threads.shutdownNow();
            survey.close();
            peers.close();
        }
    }

    FindingsPart(Node node) {
        this.node = node;
    }

    @Override
    public void open(Broker opened) {
        broker = opened;
        surveys = new Lazy<>(Surveys::new);
        node.hooks().answer(this);
    }

    @Override
    public void ready() {
        if (broker != null) {
            isServing = true;
            node.parts().add("The survey for the metrics", this::stop);
        }
    }

    private void stop() {
        isServing = false;
        surveys.ifMade().ifPresent(Surveys::close);
    }

    /** Waits for other brokers. Empty while this broker starts or stops, and until the first survey has ended. */
    public Optional<FindingCounts> findings() {
        return isServing ? surveys.get().ofCluster() : Optional.empty();
    }

    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == PrivateTags.FINDINGS);
    }

    /** A broker that may not describe the cluster still gets an answer, or else each one would try a survey itself. */
    @Override
    public Optional<OwnQuestion> askedBy(RequestContext client) {
        return Optional.of(this);
    }

    /** The counts include all topics and groups, so they need {@code ClusterAction}, the right of brokers. */
    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        return isServing && access.may(Operation.CLUSTER_ACTION)
                ? surveys.get().answer()
                : CompletableFuture.completedFuture(List.of());
    }
}
