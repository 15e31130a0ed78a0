package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;

import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Makes and reads the sample of {@link StoredClusterTest}. It has all that {@link SmallCluster} writes, and also users,
 * ACLs, groups with members, and an open transaction.
 *
 * <p>To make the sample of a release, run this class with that release's jars first on the class path. Its argument is
 * the path of the sample, without {@code .zip} and {@code .txt}.
 */
final class ClusterSample {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final String OPEN_TRANSACTION = "undecided";
    static final String PASSWORD = "tulip";

    /** The sample's metadata keeps this address, and nodes may try it at their start. No test listens there. */
    static final String HOST = "127.0.0.201";

    /** The settings that {@link #fill} needs. */
    static final Map<String, String> CLEANING = Map.of("log.cleaner.enable", "true", "log.cleaner.backoff.ms", "100");

    private static final List<String> PROTOCOLS = List.of("classic", "consumer");

    private ClusterSample() {}

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("sample");
        try (SampleNodes nodes = new SampleNodes(folder, HOST)) {
            nodes.start(CLEANING);
            fill(nodes);
            Files.write(Path.of(arguments[0] + ".txt"), read(nodes));
        }
        StoredFolders.pack(folder, Path.of(arguments[0] + ".zip"));
        Folders.delete(folder);
    }

    static void fill(SampleNodes nodes) throws Exception {
        SmallCluster.fill(nodes.address());
        try (Admin admin = nodes.admin()) {
            addUser(admin, "shop", ScramMechanism.SCRAM_SHA_256, "pay", PatternType.PREFIXED);
            addUser(admin, "audit", ScramMechanism.SCRAM_SHA_512, "events", PatternType.LITERAL);
            NewTopic orders = new NewTopic(ORDERS.topic(), 1, (short) 3).configs(Map.of("retention.ms", "-1"));
            get(admin.createTopics(List.of(orders)).all());
        }
        leaveTransactionOpen(nodes.address());
        PROTOCOLS.forEach(protocol -> leaveMember(nodes.address(), protocol));
    }

    private static void addUser(Admin admin, String user, ScramMechanism mechanism, String topic, PatternType type) {
        var credential = new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, 4096), PASSWORD);
        get(admin.alterUserScramCredentials(List.of(credential)).all());
        AclBinding acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, type),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW));
        get(admin.createAcls(List.of(acl)).all());
    }

    private static void leaveTransactionOpen(String address) throws Exception {
        Producer<String, String> open = SmallCluster.producer(address, Map.of("transactional.id", OPEN_TRANSACTION));
        try (Producer<String, String> plain = SmallCluster.producer(address, Map.of())) {
            plain.send(order("before")).get();
            open.initTransactions();
            open.beginTransaction();
            open.send(order("open")).get();
            plain.send(order("behind")).get();
        } finally {
            // Given time, the producer would abort its transaction.
            open.close(Duration.ZERO);
        }
    }

    private static ProducerRecord<String, String> order(String value) {
        return new ProducerRecord<>(ORDERS.topic(), ORDERS.partition(), SmallCluster.FIRST_RECORD_MS, null, value);
    }

    private static void leaveMember(String address, String protocol) {
        Map<String, Object> settings = new HashMap<>(Map.of("group.id", protocol, "group.protocol", protocol));
        if (protocol.equals("classic")) {
            settings.put("session.timeout.ms", SampleNodes.SESSION_MS);
        }
        // A static member stays in its group when it is closed.
        settings.put("group.instance.id", "reader");
        try (Consumer<String, String> member = SmallCluster.consumer(address, settings)) {
            member.subscribe(List.of("payments"));
            while (member.assignment().isEmpty()) {
                member.poll(Duration.ofMillis(100));
            }
        }
    }

    /** All that clients find in the cluster, as sorted lines. */
    static List<String> read(SampleNodes nodes) throws Exception {
        List<String> found = SmallCluster.read(nodes.address());
        try (Admin admin = nodes.admin()) {
            var open = get(admin.describeTransactions(List.of(OPEN_TRANSACTION)).description(OPEN_TRANSACTION));
            found.add("transaction of " + open.producerId() + " " + open.state() + " in " + open.topicPartitions());
            get(admin.describeAcls(AclBindingFilter.ANY).values()).forEach(acl -> found.add("acl " + acl));
            for (ConsumerGroupDescription group :
                    get(admin.describeConsumerGroups(PROTOCOLS).all()).values()) {
                for (MemberDescription member : group.members()) {
                    for (TopicPartition partition : member.assignment().topicPartitions()) {
                        found.add("group " + group.type() + " " + member.consumerId() + " has " + partition);
                    }
                }
            }
            for (var folders : get(admin.describeLogDirs(SampleNodes.IDS).allDescriptions())
                    .values()) {
                folders.forEach(
                        (path, logs) -> found.add("folder " + Path.of(path).getFileName() + " "
                                + logs.replicaInfos().keySet().stream()
                                        .map(Object::toString)
                                        .sorted()
                                        .toList()));
            }
        }
        return found.stream().sorted().toList();
    }
}
