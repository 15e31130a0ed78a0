package io.ottla.broker.status.survey;

import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.OpenBroker;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.peer.client.Transactions;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.team.Teams;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** One look at a cluster. See the description of the package for its steps. */
public final class Survey {
    /** The longest wait for one answer. The dialer has to set it. */
    public static final int ANSWER_TIMEOUT_MS = 2_500;

    static final Gap TOPICS_REFUSED = new Gap(Gap.Part.TOPICS, "some topics. They need Describe on the topic.");
    static final Gap CLUSTER_REFUSED = new Gap(
            Gap.Part.CLUSTER,
            "controllers, disks, moves and the brokers' own faults. They need Describe on the cluster. Topics, groups"
                    + " and transactions that you may not describe are left out too.");

    private static final Gap TRANSACTIONS_HIDDEN =
            new Gap(Gap.Part.TRANSACTIONS, "some transactions, if any. They need Describe on the transactional id.");

    /** A healthy voter fetches four times in this time. */
    private static final long VOTERS_PATIENCE_MS = 2_000;

    private static final int LIST_MS_PER_BROKER = 200;

    private final OpenBroker.Dialer dialer;
    private final Entry entry;
    private final Purpose purpose;
    private final ClientClock clock;
    private final Set<Gap> gaps = ConcurrentHashMap.newKeySet();
    private final StoredLogs stored = new StoredLogs();

    public enum Purpose {
        STATUS,
        /** For a caller that has no memory for the groups. */
        STATUS_WITHOUT_GROUPS,
        /**
         * Leaves out groups and transactions. Each voter has to prove that it is alive, and the newest metadata has
         * to agree that a replica is in sync.
         */
        STOP
    }

    public Survey(OpenBroker.Dialer dialer, Entry entry, Purpose purpose, ClientClock clock) {
        this.dialer = dialer;
        this.entry = entry;
        this.purpose = purpose;
        this.clock = clock;
    }

    /** @throws IOException when the entry does not describe the topics; the message is for the user */
    public ClusterState take() throws IOException, InterruptedException {
        long nowMs = clock.nowMs();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<TopicSurvey> described = threads.submit(this::topics);
            Future<Optional<Quorum>> quorum = threads.submit(this::quorum);
            Future<Map<TopicPartition, OngoingPartitionReassignment>> moves = threads.submit(() -> moves(quorum));
            Future<Boolean> hidesTransactions = threads.submit(() -> purpose != Purpose.STOP && hidesTransactions());
            Future<Teams> teams = threads.submit(() -> purpose == Purpose.STOP ? Teams.NONE : teams());
            Identities identities = new Identities(dialer, entry);
            List<BrokerVisit> visits = all(
                    threads,
                    entry.members(),
                    member -> new BrokerVisit(member, identities, stored, clock, gaps::add).run(purpose));
            TopicSurvey listed = resultOf(described);
            Future<List<FlushSurvey.Default>> defaults =
                    threads.submit(() -> flushDefaults(threads, visits, listed.flushes()));
            List<Group> groups = groups(threads, visits, listed.metadata(), nowMs);
            noteHiddenTopics(listed.unlisted(stored.topics()));
            noteWithheldSigns(visits);
            if (resultOf(hidesTransactions) && !gaps.contains(CLUSTER_REFUSED)) {
                gaps.add(TRANSACTIONS_HIDDEN);
            }
            Optional<Quorum> controllers = resultOf(quorum);
            List<Topic> topics = confirmed(threads, listed.topics(resultOf(moves)), visits);
            List<Broker> brokers = brokers(visits, topics);
            return new ClusterState(
                    nowMs,
                    listed.metadata().clusterId(),
                    brokers,
                    controllers,
                    topics,
                    groups,
                    visits.stream()
                            .flatMap(visit -> visit.transactions().stream())
                            .toList(),
                    listed.flushes().durability(resultOf(defaults), brokers.size(), hidesNoTopic(brokers)),
                    gaps.stream()
                            .sorted(Comparator.comparing(Gap::part).thenComparing(Gap::sentence))
                            .toList(),
                    GroupSurvey.owners(
                            resultOf(teams),
                            visits.stream()
                                    .flatMap(visit -> visit.groups().stream())
                                    .toList(),
                            listed.metadata()));
        } catch (MissingApiException tooOld) {
            throw tooOld;
        } catch (IOException | MalformedMessage e) {
            throw new IOException("the broker at " + entry.address() + " has stopped responding: " + e.getMessage(), e);
        }
    }

    private static <T, R> List<R> all(ExecutorService threads, List<T> things, Function<T, R> task)
            throws IOException, InterruptedException {
        List<Callable<R>> tasks = things.stream()
                .<Callable<R>>map(thing -> () -> task.apply(thing))
                .toList();
        List<R> results = new ArrayList<>();
        for (Future<R> result : threads.invokeAll(tasks)) {
            results.add(resultOf(result));
        }
        return results;
    }

    private static <R> R resultOf(Future<R> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    private TopicSurvey topics() throws IOException {
        try (OpenBroker broker = dialer.connect(entry.address())) {
            broker.waitAtLeast(listTimeoutMs(entry.members().size()));
            return TopicSurvey.ask(broker, gaps::add);
        }
    }

    private Teams teams() {
        try {
            return askEntry(GroupSurvey::teams);
        } catch (IOException | MalformedMessage untold) {
            return Teams.NONE;
        }
    }

    /** A broker needs seconds to list the partitions of a hundred brokers. */
    static int listTimeoutMs(int brokers) {
        return brokers * LIST_MS_PER_BROKER;
    }

    private <R> R askEntry(BrokerCalls.Question<R> question) throws IOException {
        try (OpenBroker broker = dialer.connect(entry.address())) {
            return question.ask(broker);
        }
    }

    private Optional<Quorum> quorum() throws IOException, InterruptedException {
        Quorum quorum = purpose == Purpose.STOP
                ? new QuorumWatch(this::describeQuorum, clock).await(VOTERS_PATIENCE_MS)
                : new QuorumWatch(this::describeQuorum, clock).glance(VOTERS_PATIENCE_MS);
        return Optional.of(quorum).filter(any -> !gaps.contains(CLUSTER_REFUSED));
    }

    private Optional<PartitionData> describeQuorum() throws IOException {
        if (gaps.contains(CLUSTER_REFUSED)) {
            return Optional.empty();
        }
        return askEntry(broker -> {
            Reply<Optional<PartitionData>> reply = Nodes.activeQuorum(broker, RefusalsField.question());
            if (reply.isForbidden()) {
                gaps.add(CLUSTER_REFUSED);
            }
            return reply.value();
        });
    }

    /** Returns none without an active controller, and without the right. Both are told by the question for the quorum. */
    private Map<TopicPartition, OngoingPartitionReassignment> moves(Future<Optional<Quorum>> quorum)
            throws IOException, InterruptedException {
        try {
            return askForMoves();
        } catch (IOException noController) {
            // The quorum is awaited for longer, and may have elected a leader since. An unseen move makes a stop look
            // safe.
            boolean isNeeded = purpose == Purpose.STOP
                    && resultOf(quorum).filter(Quorum::isActive).isPresent();
            return isNeeded ? askForMoves() : Map.of();
        }
    }

    private Map<TopicPartition, OngoingPartitionReassignment> askForMoves() throws IOException {
        return askEntry(broker -> broker.rights().hidesCluster()
                ? Map.of()
                : Reassignments.ongoing(broker, ANSWER_TIMEOUT_MS).orThrow(Reply::reason));
    }

    private List<Group> groups(ExecutorService threads, List<BrokerVisit> visits, MetadataResponse metadata, long nowMs)
            throws IOException, InterruptedException {
        var commits = visits.stream().flatMap(visit -> visit.groups().stream()).toList();
        LagSurvey lags = new LagSurvey(commits, metadata, nowMs, gaps::add);
        List<Entry.Member> leaders = visits.stream()
                .filter(visit ->
                        visit.broker().isRunning() && lags.needs(visit.member().id()))
                .map(BrokerVisit::member)
                .toList();
        return lags.groups(all(threads, leaders, leader -> lagsAt(leader, lags)).stream()
                .flatMap(Collection::stream)
                .toList());
    }

    private Collection<LagSurvey.Lag> lagsAt(Entry.Member leader, LagSurvey lags) {
        try (OpenBroker broker = dialer.connect(leader.address())) {
            return lags.at(leader.id(), broker);
        } catch (IOException | MalformedMessage e) {
            gaps.add(new Gap(
                    Gap.Part.GROUPS, "the lag in the partitions of broker " + leader.id() + ": " + e.getMessage()));
            return List.of();
        }
    }

    private List<FlushSurvey.Default> flushDefaults(
            ExecutorService threads, List<BrokerVisit> visits, FlushSurvey flushes)
            throws IOException, InterruptedException {
        List<Entry.Member> asked = purpose != Purpose.STOP ? running(visits) : List.of();
        return all(threads, asked, member -> flushes.defaultOf(member, dialer)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** A hidden topic shows only in the data folders, so each of them must have been read. */
    private boolean hidesNoTopic(List<Broker> brokers) {
        return gaps.stream().noneMatch(gap -> gap.part() == Gap.Part.TOPICS)
                && brokers.stream()
                        .map(Broker::folders)
                        .allMatch(folders ->
                                !folders.isEmpty() && folders.stream().allMatch(ClusterState.Folder::isOnline));
    }

    private static List<Entry.Member> running(List<BrokerVisit> visits) {
        return visits.stream()
                .filter(visit -> visit.broker().isRunning())
                .map(BrokerVisit::member)
                .toList();
    }

    /** Comes after all waiting, so that a stop is judged by the latest facts. */
    private List<Topic> confirmed(ExecutorService threads, List<Topic> topics, List<BrokerVisit> visits)
            throws IOException, InterruptedException {
        AgreedReplicas agreed = new AgreedReplicas(dialer);
        return purpose == Purpose.STOP ? agreed.of(topics, all(threads, running(visits), agreed::positionOf)) : topics;
    }

    /** A refusal comes at once. So a coordinator that is late has let the question pass. */
    private boolean hidesTransactions() {
        try {
            return askEntry(Transactions::areSomeHidden);
        } catch (IOException | MalformedMessage late) {
            return false;
        }
    }

    private void noteHiddenTopics(List<String> unlisted) throws IOException {
        if (!unlisted.isEmpty() && askEntry(broker -> hidesAny(broker, unlisted))) {
            gaps.add(TOPICS_REFUSED);
        }
    }

    private static boolean hidesAny(BrokerCalls broker, List<String> topics) throws IOException {
        return !broker.rights()
                        .lacking(Operation.DESCRIBE, ResourceKind.TOPIC, topics)
                        .isEmpty()
                || Topics.named(broker, topics).topics().stream()
                        .anyMatch(topic -> topic.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
    }

    private void noteWithheldSigns(List<BrokerVisit> visits) {
        List<Integer> ids = visits.stream()
                .filter(BrokerVisit::withholdsSigns)
                .map(visit -> visit.member().id())
                .toList();
        if (!ids.isEmpty()) {
            gaps.add(new Gap(
                    Gap.Part.FAULTS,
                    "damage, slow disks, clocks and uploads on " + Words.numbered("broker", ids)
                            + ". Kafka and earlier releases do not tell them."));
        }
    }

    /** Before Kafka 4.0, only their replicas tell of brokers that are down. */
    private List<Broker> brokers(List<BrokerVisit> visits, List<Topic> topics) {
        Map<Integer, Broker> brokers = new TreeMap<>();
        CatchUps catchUps = new CatchUps(topics, stored);
        visits.stream()
                .map(BrokerVisit::broker)
                .forEach(broker -> brokers.put(broker.id(), broker.with(catchUps.of(broker))));
        topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .distinct()
                .forEach(id -> brokers.putIfAbsent(
                        id, new Broker(id, "", Presence.DOWN, Optional.empty(), List.of(), List.of())));
        return List.copyOf(brokers.values());
    }
}
