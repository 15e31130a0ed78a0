package io.ottla.bench.greedy;

import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Gives a {@link FullNode} its state. */
final class Filling implements AutoCloseable {
    private static final int ACLS = 20_000;
    private static final int QUOTAS = 5_000;
    private static final int TRANSACTIONAL_IDS = 40_000;
    private static final int PARTITIONS_WITH_PRODUCERS = 100;
    private static final int PRODUCERS_OF_PARTITION = 2_000;
    private static final int BATCH = 500;
    private static final int PATIENCE_MS = 300_000;

    private final Admin admin;
    private final RawClient client;

    Filling(Target target) throws IOException {
        this.admin = Admin.create(Map.of(
                "bootstrap.servers",
                target.bootstrap(),
                "default.api.timeout.ms",
                PATIENCE_MS,
                "request.timeout.ms",
                PATIENCE_MS));
        this.client = new RawClient(new InetSocketAddress(
                target.settings().host(), target.settings().port()));
    }

    /** Adds topics, ACLs and quotas. Returns the id of the large topic. */
    Uuid addMetadata() throws ExecutionException, InterruptedException {
        String large = FullNode.topic(0);
        Uuid id = admin.createTopics(List.of(new NewTopic(large, FullNode.LARGE_TOPIC_PARTITIONS, (short) 1)))
                .topicId(large)
                .get();
        List<NewTopic> topics = each(1, FullNode.TOPICS, index -> new NewTopic(FullNode.topic(index), 1, (short) 1));
        topics.add(new NewTopic(Neighbour.TOPIC, 1, (short) 1));
        admin.createTopics(topics).all().get();
        List<AclBinding> rights = new ArrayList<>();
        rights.add(allowAll(FullNode.NEIGHBOUR, ResourceType.TOPIC, Neighbour.TOPIC));
        rights.add(allowAll(FullNode.GREEDY, ResourceType.CLUSTER, "kafka-cluster"));
        List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                .forEach(type -> rights.add(allowAll(FullNode.GREEDY, type, "*")));
        admin.createAcls(rights).all().get();
        for (int first = 0; first < ACLS; first += BATCH) {
            admin.createAcls(each(
                            first, first + BATCH, index -> allowAll("u" + index, ResourceType.TOPIC, "of-u" + index)))
                    .all()
                    .get();
        }
        admin.alterClientQuotas(each(0, QUOTAS, Filling::quota)).all().get();
        return id;
    }

    private static AclBinding allowAll(String user, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static ClientQuotaAlteration quota(int index) {
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "u" + index)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)));
    }

    void addProducers() throws IOException {
        awaitSuccess(produce(0, FullNode.LARGE_TOPIC_PARTITIONS));
        sendAll(1, PRODUCERS_OF_PARTITION, id -> produce(id, PARTITIONS_WITH_PRODUCERS), Set.of(Errors.NONE));
    }

    private static Frame produce(long producerId, int partitions) {
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                1_000_000 + producerId,
                (short) 0,
                0,
                new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        var topic = new ProduceRequestData.TopicProduceData()
                .setName(FullNode.topic(0))
                .setPartitionData(each(
                        0,
                        partitions,
                        index -> new ProduceRequestData.PartitionProduceData()
                                .setIndex(index)
                                .setRecords(batch)));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(PATIENCE_MS);
        request.topicData().add(topic);
        return Frame.of(request, 9);
    }

    void addTransactionalIds() throws IOException {
        awaitCoordinators(1, Filling::initialise);
        sendAll(0, TRANSACTIONAL_IDS, Filling::initialise, Set.of(Errors.NONE, Errors.COORDINATOR_LOAD_IN_PROGRESS));
    }

    private static Frame initialise(int index) {
        return Frame.of(
                new InitProducerIdRequestData()
                        .setTransactionalId(FullNode.transactionalId(index))
                        .setTransactionTimeoutMs(60_000),
                4);
    }

    /** The first group has an offset in each partition of the large topic, and the second has a member that reads all. */
    void addLargeGroups() {
        awaitCoordinators(0, index -> commit(index + 2, 1));
        awaitSuccess(commit(0, FullNode.LARGE_TOPIC_PARTITIONS));
        awaitSuccess(Frame.of(
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(FullNode.group(1))
                        .setMemberId("member")
                        .setRebalanceTimeoutMs(PATIENCE_MS)
                        .setSubscribedTopicNames(List.of(FullNode.topic(0)))
                        .setTopicPartitions(List.of()),
                1));
    }

    /** Returns the number of groups, to within a batch. */
    int addGroupsUntilRefused(int groupsMax) throws IOException {
        Set<Errors> allowed = Set.of(Errors.NONE, Errors.POLICY_VIOLATION);
        int groups = BATCH;
        while (groups < groupsMax
                && !sendBatch(groups, groups + BATCH, index -> commit(index, 1), allowed)
                        .contains(Errors.POLICY_VIOLATION)) {
            groups += BATCH;
        }
        return groups;
    }

    private static Frame commit(int group, int partitions) {
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName(FullNode.topic(0))
                .setPartitions(each(
                        0,
                        partitions,
                        index -> new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(index)));
        return Frame.of(
                new OffsetCommitRequestData().setGroupId(FullNode.group(group)).setTopics(List.of(topic)), 8);
    }

    /** A batch of keys reaches every partition of the coordinators' topic. */
    private void awaitCoordinators(int keyType, IntFunction<Frame> request) {
        awaitSuccess(Frame.of(
                new FindCoordinatorRequestData().setKeyType((byte) keyType).setCoordinatorKeys(List.of("any")), 4));
        IntStream.range(0, BATCH).forEach(index -> awaitSuccess(request.apply(index)));
    }

    private void awaitSuccess(Frame request) {
        Await.until(Duration.ofMillis(PATIENCE_MS), () -> "the success of " + request.api(), () -> {
            try {
                client.send(request);
                return Set.of(Errors.NONE)
                        .containsAll(client.receive(request).errorCounts().keySet());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void sendAll(int first, int end, IntFunction<Frame> request, Set<Errors> allowed) throws IOException {
        // The responses of a batch must fit into the sockets' buffers.
        int batch = Math.clamp(100_000 / request.apply(first).bytes().remaining(), 1, BATCH);
        for (int next = first; next < end; next += batch) {
            sendBatch(next, Math.min(end, next + batch), request, allowed);
        }
    }

    private List<Errors> sendBatch(int first, int end, IntFunction<Frame> request, Set<Errors> allowed)
            throws IOException {
        List<Frame> frames = each(first, end, request);
        for (Frame frame : frames) {
            client.send(frame);
        }
        List<Errors> errors = new ArrayList<>();
        for (Frame frame : frames) {
            errors.addAll(client.receive(frame).errorCounts().keySet());
        }
        if (!allowed.containsAll(errors)) {
            throw new IOException(frames.getFirst().api() + " has failed: " + Set.copyOf(errors));
        }
        return errors;
    }

    static <T> List<T> each(int first, int end, IntFunction<T> element) {
        return new ArrayList<>(IntStream.range(first, end).mapToObj(element).toList());
    }

    @Override
    public void close() throws IOException {
        admin.close();
        client.close();
    }
}
