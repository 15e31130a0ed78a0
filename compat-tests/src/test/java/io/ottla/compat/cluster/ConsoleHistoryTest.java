package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history of a cluster with logins and ACLs. Only broker 1 has a console, and the records go to the others. */
@Tag("long")
class ConsoleHistoryTest {
    private static final int INTERVAL_MS = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=node password=node";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition WAGES = new TopicPartition("wages", 0);
    private static final String ORDERS_HISTORY = "topics/orders/history";
    private static final String LAG_HISTORY = "groups/billing/history";

    private final HttpClient browser = HttpClient.newHttpClient();
    private final String console = "127.0.0.1:" + FreePorts.pick();

    @Test
    void theHistoryCoversAllBrokersAndObeysTheAcls(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = start(folder);
                Admin admin = cluster.admin()) {
            fill(cluster, admin);

            await("node", LAG_HISTORY, "lag", lags -> lags.getLast() == 30 + 500);
            await("node", ORDERS_HISTORY, "recordsPerS", rates -> rates.getLast() == 0 && sum(rates) > 0);
            await(
                    "node",
                    "history",
                    "recordsPerS",
                    rates -> sum(rates) > 2 * sum(points("node", ORDERS_HISTORY, "recordsPerS")));
            eachUserSeesTheTrafficThatTheRightsAllow();
            hiddenTopicsAreInNoSum(admin);
            aMoveIsNoTrafficAndNoGrowth(admin);
            aDeadLeaderLeavesAGap(cluster);
        }
    }

    private ProcessCluster start(Path folder) {
        Map<String, String> ofNodes = Map.of(
                "listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "security.inter.broker.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        LOGIN + " user_node=node user_ann=ann user_bob=bob;",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:node;User:ANONYMOUS");
        Map<String, Object> ofClients = Map.of(
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", LOGIN + ";");
        List<String> options = List.of("-Dottla.history.interval.ms=" + INTERVAL_MS);
        return ProcessCluster.in(folder)
                .size(3)
                .replicated()
                .set("offsets.topic.num.partitions", "1")
                .security(new NodeSecurity("SASL_PLAINTEXT", ofNodes, ofClients, List.of()))
                .configure(this::configured)
                .program(node -> new OttlaProcess(node, Installation.ottlaHome(), options))
                .start();
    }

    /** Broker 1 does not count the traffic of users, like a broker of an earlier release. */
    private TargetSettings configured(TargetSettings node) {
        return node.nodeId() == 1
                ? node.with("ottla.console.listener", console)
                : node.with("ottla.traffic.accounting.enable", "true");
    }

    /** The user bob has no rights. His only traffic is that of his console, which asks for his groups. */
    private void eachUserSeesTheTrafficThatTheRightsAllow() {
        await("ann", "users/node/history?client=writer", "receivedBytesPerS", rates -> sum(rates) > 530 * 8);
        assertThat(get("ann", "traffic").body()).contains("\"client\":\"writer\"", "\"missingBrokers\":[1]");

        Await.until(PATIENCE, () -> "the traffic of bob", () -> {
            get("bob", "groups");
            return get("bob", "traffic").body().contains("\"user\":\"bob\"");
        });
        assertThat(get("bob", "traffic").body()).doesNotContain("node", "writer", "ann");
        assertThat(get("bob", "users/node/history").statusCode()).isEqualTo(403);
    }

    /** The user ann may describe the cluster, the group, and all topics but wages. */
    private void fill(ProcessCluster cluster, Admin admin) throws Exception {
        admin.createAcls(List.of(
                        describe(ResourceType.CLUSTER, "kafka-cluster", AclPermissionType.ALLOW),
                        describe(ResourceType.GROUP, "billing", AclPermissionType.ALLOW),
                        describe(ResourceType.TOPIC, "*", AclPermissionType.ALLOW),
                        describe(ResourceType.TOPIC, "wages", AclPermissionType.DENY)))
                .all()
                .get();
        admin.createTopics(List.of(topic(ORDERS, 2), topic(WAGES, 3))).all().get();
        await("node", "topics/wages/history", "recordsPerS", rates -> rates.getLast() == 0);
        await("node", ORDERS_HISTORY, "recordsPerS", rates -> rates.getLast() == 0);
        Map<String, Object> writer = new HashMap<>(cluster.connection());
        writer.put("client.id", "writer");
        try (var producer = new KafkaProducer<>(writer, new StringSerializer(), new StringSerializer())) {
            for (int index = 0; index < 530; index++) {
                var unused = producer.send(new ProducerRecord<>(index < 30 ? "orders" : "wages", "a record"));
            }
        }
        var start = new OffsetAndMetadata(0);
        admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, start, WAGES, start))
                .all()
                .get();
    }

    private static NewTopic topic(TopicPartition partition, int broker) {
        return new NewTopic(partition.topic(), Map.of(0, List.of(broker))).configs(Map.of("min.insync.replicas", "1"));
    }

    private static AclBinding describe(ResourceType type, String name, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", AclOperation.DESCRIBE, permission));
    }

    private void hiddenTopicsAreInNoSum(Admin admin) throws Exception {
        double orders = sum(points("node", ORDERS_HISTORY, "recordsPerS"));
        assertThat(get("ann", "topics/wages/history").statusCode()).isEqualTo(403);
        assertThat(get("ann", "groups/other/history").statusCode()).isEqualTo(403);
        assertThat(known(points("ann", LAG_HISTORY, "lag"))).containsOnly(30.0);
        assertThat(sum(points("ann", "history", "recordsPerS"))).isLessThanOrEqualTo(orders);

        admin.deleteTopics(List.of("wages")).all().get();
        Await.until(
                PATIENCE,
                () -> "no hidden topic",
                () -> get("ann", "history").body().contains("\"allTopics\":true"));

        assertThat(sum(points("ann", "history", "recordsPerS"))).isZero();
        assertThat(known(points("ann", LAG_HISTORY, "lag"))).containsOnly(30.0);
    }

    private void aMoveIsNoTrafficAndNoGrowth(Admin admin) throws Exception {
        double traffic = sum(points("node", ORDERS_HISTORY, "bytesPerS"));
        double sizeBytes = known(points("node", ORDERS_HISTORY, "sizeBytes")).getLast();
        admin.alterPartitionReassignments(Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(3)))))
                .all()
                .get();
        Await.until(
                () -> admin.listPartitionReassignments().reassignments().get().isEmpty());
        String seenAt = field(get("node", ORDERS_HISTORY).body(), "time");
        Await.until(() -> Long.parseLong(field(get("node", ORDERS_HISTORY).body(), "time"))
                > Long.parseLong(seenAt) + 2L * INTERVAL_MS);

        assertThat(sum(points("node", ORDERS_HISTORY, "bytesPerS"))).isLessThanOrEqualTo(traffic);
        List<Double> sizes = known(points("node", ORDERS_HISTORY, "sizeBytes"));
        assertThat(sizes.subList(sizes.indexOf(sizeBytes), sizes.size())).containsOnly(sizeBytes);
    }

    private void aDeadLeaderLeavesAGap(ProcessCluster cluster) {
        cluster.kill(List.of(3));
        await("node", ORDERS_HISTORY, "sizeBytes", sizes -> sizes.getLast().isNaN());
        await("node", LAG_HISTORY, "lag", lags -> lags.getLast().isNaN());

        cluster.start(List.of(3));
        await("node", LAG_HISTORY, "lag", lags -> lags.getLast() == 30);
        assertThat(known(points("node", LAG_HISTORY, "lag"))).containsOnly(530.0, 30.0);
    }

    private void await(String user, String path, String name, Predicate<List<Double>> condition) {
        Await.until(
                PATIENCE,
                () -> "other values of " + name + " than in " + get(user, path).body(),
                () -> {
                    String body = get(user, path).body();
                    return body.contains("\"" + name + "\":[") && condition.test(pointsIn(body, name));
                });
    }

    /** A gap is NaN. */
    private List<Double> points(String user, String path, String name) {
        return pointsIn(get(user, path).body(), name);
    }

    private static List<Double> pointsIn(String body, String name) {
        return Stream.of(field(body, name).split(",", -1))
                .map(text -> text.equals("null") ? Double.NaN : Double.parseDouble(text))
                .toList();
    }

    /** Returns a number, or the elements of an array. */
    private static String field(String body, String name) {
        Matcher found =
                Pattern.compile("\"" + name + "\":(?:\\[([^]]*)|(\\d+))").matcher(body);
        assertThat(found.find()).as(body).isTrue();
        return found.group(1) == null ? found.group(2) : found.group(1);
    }

    private static List<Double> known(List<Double> points) {
        return points.stream().filter(point -> !point.isNaN()).toList();
    }

    private static double sum(List<Double> points) {
        return known(points).stream().mapToDouble(Double::doubleValue).sum();
    }

    private HttpResponse<String> get(String user, String path) {
        String login = Base64.getEncoder().encodeToString((user + ":" + user).getBytes(StandardCharsets.UTF_8));
        var request = HttpRequest.newBuilder(URI.create("http://" + console + "/api/" + path))
                .header("Authorization", "Basic " + login);
        return browser.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
