package io.ottla.bench.stock;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The clients of the case "production": two producers at a fixed rate, and two groups of two consumers that read along.
 * They have the default settings of Kafka's Java client, apart from lz4. Their user has only the rights that they need.
 * For use by one thread.
 */
public final class Applications implements AutoCloseable {
    public static final int RECORD_BYTES = 1_000;

    static final String TOPIC = "orders";

    private static final int USUAL_PARTITIONS = 100;
    private static final short REPLICAS = 3;
    private static final int PRODUCERS = 2;
    private static final List<String> GROUPS = List.of("billing", "shipping");
    private static final int MEMBERS = 2;
    private static final String USER = "shop";
    private static final String PASSWORD = "shop-secret";
    private static final String JAAS = "sasl.jaas.config";
    private static final int SCRAM_ITERATIONS = 4096;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Map<String, Object> ofAdmin;
    private final Map<String, Object> ofUser;
    private final int partitions;
    private final Recorder latencyNanos = new Recorder(3);
    private final List<GroupReader> readers = new ArrayList<>();
    private PacedProducers producers;

    /** @param ofAdmin the settings of a client that logs in as a super user, by SCRAM-SHA-512 */
    public Applications(Map<String, Object> ofAdmin) {
        this(ofAdmin, new HashMap<>(ofAdmin), USUAL_PARTITIONS);
        ofUser.put(
                JAAS,
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(USER, PASSWORD));
    }

    private Applications(Map<String, Object> ofAdmin, Map<String, Object> ofUser, int partitions) {
        this.ofAdmin = ofAdmin;
        this.ofUser = ofUser;
        this.partitions = partitions;
    }

    /** The same clients for a cluster without logins. */
    public static Applications withoutLogin(Map<String, Object> connection, int partitions) {
        return new Applications(connection, connection, partitions);
    }

    /** Clients like these, for the topic with more partitions. They are not started yet. */
    public Applications withPartitions(int more) {
        return new Applications(ofAdmin, ofUser, more);
    }

    public int partitions() {
        return partitions;
    }

    /** Creates the user and the topic. Returns when each consumer has its share of the partitions. */
    public void start() throws InterruptedException {
        startAfter(this::prepare);
    }

    /** Adds partitions to the topic of earlier clients, which are closed. The groups go on where those have ended. */
    public void startOnGrownTopic() throws InterruptedException {
        startAfter(admin -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(partitions)))
                .all()
                .get());
    }

    /** A change of the cluster that the clients need. */
    private interface Change {
        void make(Admin admin) throws InterruptedException, ExecutionException;
    }

    private void startAfter(Change change) throws InterruptedException {
        try (Admin admin = Admin.create(ofAdmin)) {
            change.make(admin);
            // A broker that leads its partitions also knows the user and the rights, which are older.
            SpreadTopics.awaitLeaders(admin, TOPIC, partitions);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot prepare the cluster: " + e.getCause(), e);
        }
        for (String group : GROUPS) {
            for (int member = 0; member < MEMBERS; member++) {
                readers.add(new GroupReader(ofUser, group, latencyNanos));
            }
        }
        Await.until(
                PATIENCE,
                () -> "the groups to form",
                () -> readers.stream()
                        .allMatch(reader ->
                                reader.partitions() >= partitions / MEMBERS && reader.partitions() < partitions));
        producers = new PacedProducers(ofUser, PRODUCERS);
    }

    /** Lets the producers send until {@link #finish}. */
    public void send(int recordsPerSecond) {
        producers.begin(recordsPerSecond);
    }

    private void prepare(Admin admin) throws InterruptedException, ExecutionException {
        Await.until(PATIENCE, () -> "all brokers to join", () -> brokers(admin) == REPLICAS);
        if (ofUser.containsKey(JAAS)) {
            addUser(admin);
        }
        admin.createTopics(List.of(new NewTopic(TOPIC, partitions, REPLICAS)))
                .all()
                .get();
    }

    private static void addUser(Admin admin) throws InterruptedException, ExecutionException {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, SCRAM_ITERATIONS);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, scram, PASSWORD)))
                .all()
                .get();
        List<AclBinding> rights = new ArrayList<>();
        rights.add(right(ResourceType.TOPIC, TOPIC, AclOperation.WRITE));
        rights.add(right(ResourceType.TOPIC, TOPIC, AclOperation.READ));
        GROUPS.forEach(group -> rights.add(right(ResourceType.GROUP, group, AclOperation.READ)));
        admin.createAcls(rights).all().get();
    }

    private static int brokers(Admin admin) {
        return admin.describeCluster()
                .nodes()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .size();
    }

    private static AclBinding right(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + USER, "*", operation, AclPermissionType.ALLOW));
    }

    /** The number of records that the cluster has acknowledged so far. */
    public long acknowledged() {
        return producers.acknowledged();
    }

    /** The times from producer to consumer of the records that were read since the last call. */
    public Histogram takeLatencyNanos() {
        return latencyNanos.getIntervalHistogram();
    }

    /** Stops the producers. Fails unless the groups then have read exactly as many records as were acknowledged. */
    public void finish() {
        producers.end();
        long expected = acknowledged() * GROUPS.size();
        Await.until(PATIENCE, () -> expected + " records; the groups have read " + read(), () -> read() == expected);
    }

    private long read() {
        return readers.stream().mapToLong(GroupReader::records).sum();
    }

    @Override
    public void close() {
        readers.forEach(GroupReader::close);
        if (producers != null) {
            producers.close();
        }
    }
}
