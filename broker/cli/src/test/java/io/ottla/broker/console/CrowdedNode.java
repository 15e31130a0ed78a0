package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.Main;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * For tests: a node in a process of its own, with the default heap and a full budget for state. The users "greedy" and
 * "admin" may do everything. The user "modest" has three topics and a group.
 */
final class CrowdedNode implements AutoCloseable {
    static final String PASSWORD = "sesame";
    private static final int GROUPS_MAX = Integer.getInteger("console.groups", Integer.MAX_VALUE);

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final Pattern READY = Pattern.compile(" ready at (\\S+):(\\d+), console at ([^\\s,]+)");
    private static final int FILLERS = 16;
    private static final int TOPICS = 5_000;
    private static final int WIDE_PARTITIONS = 1_000;

    private final Path log;
    private final Process process;
    private String console;
    private Uuid wideId;
    private KafkaConsumer<String, String> member;
    private InetSocketAddress address;

    CrowdedNode(Path folder) throws IOException {
        log = folder.resolve("log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "start",
                "--data=" + folder.resolve("data")));
        List.of(
                        "listeners=SASL_PLAINTEXT://localhost:0",
                        "security.inter.broker.protocol=SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512",
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config=" + PLAIN
                                + "user_greedy=\"sesame\" user_modest=\"sesame\" user_admin=\"sesame\";",
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users=User:greedy;User:admin",
                        "ottla.console.listener=localhost:0",
                        "ottla.console.writes=admin",
                        "ottla.schemas.listener=localhost:0")
                .forEach(setting -> command.addAll(List.of("--set", setting)));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    void awaitStart() throws IOException, InterruptedException {
        Matcher ready = READY.matcher(log());
        while (!ready.find()) {
            assertThat(process.waitFor(50, TimeUnit.MILLISECONDS)).as(log()).isFalse();
            ready = READY.matcher(log());
        }
        address = new InetSocketAddress(ready.group(1), Integer.parseInt(ready.group(2)));
        console = ready.group(3);
    }

    String console() {
        return console;
    }

    private String log() throws IOException {
        return Files.readString(log);
    }

    void checkAlive() throws IOException {
        if (!isAlive()) {
            String all = log();
            throw new AssertionError("the node has ended: " + all.substring(Math.max(0, all.length() - 2_000)));
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    private Map<String, Object> clientOf(String user) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                address.getHostString() + ":" + address.getPort(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"" + user + "\" password=\"" + PASSWORD + "\";"));
    }

    KafkaProducer<String, String> producer(String user, Map<String, Object> more) {
        Map<String, Object> settings = clientOf(user);
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** The topic and the group "wide" have many partitions, "large" has large messages, and "calm" is nearly empty. */
    void fill() throws Exception {
        try (Admin admin = Admin.create(clientOf("greedy"))) {
            admin.createTopics(List.of(topic("binned", WIDE_PARTITIONS))).all().get();
            admin.createTopics(List.of(topic("wide", WIDE_PARTITIONS), topic("large", 10), topic("calm", 1)))
                    .all()
                    .get();
            for (int first = 0; first < TOPICS; first += 1_000) {
                admin.createTopics(IntStream.range(first, first + 1_000)
                                .mapToObj(index -> topic("topic-" + index, 1))
                                .toList())
                        .all()
                        .get();
            }
            addRules(admin);
            addRightsOfModest(admin);
            addMessages();
            admin.deleteTopics(List.of("binned")).all().get();
            admin.alterConsumerGroupOffsets(
                            "wide",
                            IntStream.range(0, WIDE_PARTITIONS)
                                    .boxed()
                                    .collect(Collectors.toMap(
                                            index -> new TopicPartition("wide", index),
                                            index -> new OffsetAndMetadata(0))))
                    .all()
                    .get();
            wideId = admin.describeTopics(List.of("wide"))
                    .allTopicNames()
                    .get()
                    .get("wide")
                    .topicId();
        }
    }

    /** The console leaves the groups without members out if the budget is full. The group "busy" has a member. */
    void addBusyGroup() {
        Map<String, Object> settings = clientOf("greedy");
        settings.putAll(Map.of("group.id", "busy", "max.poll.interval.ms", 3_600_000, "session.timeout.ms", 600_000));
        member = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of("wide"));
        while (member.assignment().isEmpty()) {
            member.poll(Duration.ofMillis(100));
        }
        member.commitSync(member.assignment().stream()
                .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(0))));
    }

    /** Adds groups until the node refuses them. Called last. */
    void fillBudget() throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(FILLERS)) {
            for (Future<?> filler : IntStream.range(0, FILLERS)
                    .mapToObj(part -> threads.submit(() -> addGroups(wideId, part, FILLERS)))
                    .toList()) {
                filler.get();
            }
        }
    }

    private static NewTopic topic(String name, int partitions) {
        return new NewTopic(name, partitions, (short) 1);
    }

    private static void addRightsOfModest(Admin admin) throws Exception {
        var all = new AccessControlEntry("User:modest", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        List<AclBinding> rights = new ArrayList<>();
        for (String topic : List.of("calm", "wide", "topic-1")) {
            rights.add(new AclBinding(new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL), all));
        }
        rights.add(new AclBinding(new ResourcePattern(ResourceType.GROUP, "wide", PatternType.LITERAL), all));
        admin.createAcls(rights).all().get();
    }

    private static void addRules(Admin admin) throws Exception {
        for (int round = 0; round < 10; round++) {
            String prefix = "user-" + round + "-";
            admin.createAcls(IntStream.range(0, 1_000)
                            .mapToObj(index -> new AclBinding(
                                    new ResourcePattern(ResourceType.TOPIC, "topic-" + index, PatternType.LITERAL),
                                    new AccessControlEntry(
                                            index % 2 == 0 ? "User:" + prefix + index : "User:" + prefix,
                                            "*",
                                            AclOperation.READ,
                                            AclPermissionType.ALLOW)))
                            .toList())
                    .all()
                    .get();
        }
        admin.alterClientQuotas(IntStream.range(0, 1_000)
                        .mapToObj(index -> new ClientQuotaAlteration(
                                new ClientQuotaEntity(Map.of("user", "user-0-" + index)),
                                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6))))
                        .toList())
                .all()
                .get();
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        admin.alterUserScramCredentials(IntStream.range(0, 100)
                        .<UserScramCredentialAlteration>mapToObj(
                                index -> new UserScramCredentialUpsertion("user-0-" + index, scram, PASSWORD))
                        .toList())
                .all()
                .get();
    }

    private void addMessages() {
        try (var producer = producer("greedy", Map.of())) {
            // JSON needs six bytes for each of these characters.
            String large = "\u0001".repeat(1_000_000);
            for (int index = 0; index < 30; index++) {
                var unused = producer.send(new ProducerRecord<>("large", index % 10, "key", large));
            }
            for (int index = 0; index < WIDE_PARTITIONS; index++) {
                var unused = producer.send(new ProducerRecord<>("binned", index, "key", "value"));
            }
            for (int index = 0; index < 20 * WIDE_PARTITIONS; index++) {
                var unused = producer.send(new ProducerRecord<>(
                        "wide", index % WIDE_PARTITIONS, "key-" + index, large.substring(0, 2_048)));
            }
        }
    }

    private void addGroups(Uuid topic, int part, int parts) {
        var login = new PasswordLogin(SaslMechanism.PLAIN, new Credentials("greedy", PASSWORD));
        var topicId = new io.ottla.wire.io.Uuid(topic.getMostSignificantBits(), topic.getLeastSignificantBits());
        try (BrokerConnection broker = BrokerConnection.to(address, socket -> socket, Optional.of(login), 60_000)) {
            for (int group = part; group < GROUPS_MAX; group += parts) {
                var partition = new OffsetCommitRequestPartition()
                        .partitionIndex(group % WIDE_PARTITIONS)
                        .committedOffset(group % 19);
                var request = new OffsetCommitRequest()
                        .groupId("group-" + group)
                        .topics(List.of(new OffsetCommitRequestTopic()
                                .name("wide")
                                .topicId(topicId)
                                .partitions(List.of(partition))));
                ErrorCode error;
                do {
                    error = ErrorCode.forCode(broker.ask(BrokerCalls.ANY, request, OffsetCommitResponse.class)
                            .topics()
                            .getFirst()
                            .partitions()
                            .getFirst()
                            .errorCode());
                } while (error.isRetriable());
                if (error == ErrorCode.POLICY_VIOLATION) {
                    return;
                }
                assertThat(error).as("group " + group).isEqualTo(ErrorCode.NONE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        if (member != null) {
            member.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
