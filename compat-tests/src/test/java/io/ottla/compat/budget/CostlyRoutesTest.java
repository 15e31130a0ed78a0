package io.ottla.compat.budget;

import static io.ottla.compat.budget.HttpNode.CAREFUL;
import static io.ottla.compat.budget.HttpNode.CARELESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.budget.CostlyRoutes.Row;
import io.ottla.compat.budget.HttpNode.Port;
import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One user sends each of the {@link CostlyRoutes} from 200 clients at once, to a node with the default heap. Another user
 * is served meanwhile. The option {@code -Dhttp.cases=REGEX} chooses rows.
 */
@Tag("long")
@Guarantee("careless-clients")
class CostlyRoutesTest {
    private static final int CLIENTS = 200;
    private static final String OWN_TOPIC = "own";

    private static HttpNode node;
    private static Producer<String, String> producer;
    private static String guid;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = new HttpNode(folder, false);
        guid = FullRegistry.fill(node);
        Map<String, Object> login = new HashMap<>(HttpNode.loginOf(CAREFUL));
        login.put("bootstrap.servers", node.target().bootstrap());
        try (Admin admin = Admin.create(login)) {
            List<NewTopic> topics = List.of(
                    new NewTopic(OWN_TOPIC, 1, (short) 1),
                    new NewTopic(CostlyRoutes.LARGE_TOPIC, 1, (short) 1),
                    new NewTopic(CostlyRoutes.LISTED_TOPIC, 1, (short) 1),
                    new NewTopic(CostlyRoutes.COMPACTED_TOPIC, 1_000, (short) 1)
                            .configs(Map.of("cleanup.policy", "compact")));
            Clients.get(admin.createTopics(topics).all());
            var start = Map.of(new TopicPartition(CostlyRoutes.LARGE_TOPIC, 0), new OffsetAndMetadata(0));
            Clients.ask(() ->
                    admin.alterConsumerGroupOffsets(CostlyRoutes.GROUP, start).all());
        }
        login.put("compression.type", "lz4");
        producer = Clients.producer(node.target(), login);
        fill(CostlyRoutes.LARGE_TOPIC, 600, "a".repeat(1_000_000));
        fill(CostlyRoutes.LISTED_TOPIC, 12, "a".repeat(1_000_000));
        fill(CostlyRoutes.COMPACTED_TOPIC, 100, "a");
    }

    private static void fill(String topic, int records, String value) {
        for (int record = 0; record < records; record++) {
            assertThat(write(topic, value)).isEqualTo("200");
        }
    }

    private static String write(String topic, String value) {
        try {
            producer.send(new ProducerRecord<>(topic, "key", value)).get();
            return "200";
        } catch (ExecutionException | InterruptedException e) {
            return e.toString();
        }
    }

    @AfterAll
    static void stop() {
        node.close();
        producer.close();
    }

    static Stream<Row> rows() {
        return CostlyRoutes.all().stream()
                .filter(row -> row.toString().matches(System.getProperty("http.cases", ".*")));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void anotherUserIsServed(Row row) {
        assertThat(node.target().isRunning()).as("the node runs").isTrue();
        HttpCall call = new HttpCall(
                row.call().method(),
                row.call().target().replace(CostlyRoutes.GUID, guid),
                row.call().body());
        Witness writes = new Witness(List.of(() -> write(OWN_TOPIC, "value")));
        Witness health = new Witness(List.of(get(Port.METRICS, "/readyz"), get(Port.METRICS, "/metrics")));
        Witness registry = new Witness(requestsToRegistry(row));

        long begunMs = System.currentTimeMillis();
        List<String> responses = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> node.ask(row.port(), CARELESS, call), task -> new Thread(task).start()))
                .limit(CLIENTS)
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        long tookMs = System.currentTimeMillis() - begunMs;
        Map<String, Long> statuses = responses.stream()
                .collect(Collectors.groupingBy(
                        response -> response.replaceFirst("(?s) .*", ""), TreeMap::new, Collectors.counting()));

        assertThat(node.target().isRunning()).as("the node runs").isTrue();
        List<Witness.Seen> seen = List.of(writes.end(), health.end(), registry.end());
        System.out.printf(
                "%s: %s in %d ms. The slowest write, health check and request to the registry took %s ms%n",
                row,
                statuses,
                tookMs,
                seen.stream().map(Witness.Seen::slowestMs).toList());
        assertThat(seen).flatMap(Witness.Seen::failures).isEmpty();
        if (row.route().equals("POST /reset")) {
            assertThat(responses.stream().distinct()).allMatch(response -> response.startsWith("200"));
        }
    }

    private static List<Supplier<String>> requestsToRegistry(Row row) {
        if (row.route().equals("POST /reset")) {
            // It deletes the careful user's subject too.
            return List.of(get(Port.SCHEMAS, "/subjects?limit=1"));
        }
        return List.of(
                get(Port.SCHEMAS, "/subjects/own/versions/latest"),
                send("POST", "/subjects/own/versions", FullRegistry.OWN),
                send("PUT", "/config/own", "{\"compatibility\":\"NONE\"}"),
                send("PUT", "/config/own", "{\"compatibility\":\"FULL\"}"));
    }

    private static Supplier<String> get(Port port, String target) {
        return () -> node.ask(port, CAREFUL, HttpCall.get(target));
    }

    private static Supplier<String> send(String method, String target, String body) {
        return () -> node.ask(Port.SCHEMAS, CAREFUL, new HttpCall(method, target, body));
    }

    @Test
    void theTableHasEachRoute() throws Exception {
        assertThat(routesInTable(Port.SCHEMAS)).hasSameElementsAs(routesOfRegistry());
        assertThat(routesInTable(Port.TEST))
                .hasSameElementsAs(found("[A-Z]+ /[^\"]*", get(Port.TEST, "/").get()));
        assertThat(routesInTable(Port.METRICS))
                .map(route -> route.substring("GET ".length()))
                .hasSameElementsAs(found("/\\w+", get(Port.METRICS, "/unknown").get()));
    }

    private static List<String> routesInTable(Port port) {
        return CostlyRoutes.all().stream()
                .filter(row -> row.port() == port)
                .map(Row::route)
                .toList();
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** No request lists them, so this asks the distribution's classes. */
    private static List<String> routesOfRegistry() throws IOException, ReflectiveOperationException {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(Installation.ottlaHome().resolve("lib"))) {
            for (Path jar : files.toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        try (var classes = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object routes = classes.loadClass("io.ottla.registry.rest.RestApi")
                    .getMethod("routeNames")
                    .invoke(null);
            return ((List<?>) routes).stream().map(String::valueOf).toList();
        }
    }
}
