package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.text.json.Json;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster with a dozen troubles. The commands, the console and the metrics tell the same, and name only true causes. */
@Tag("long")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SameFindingsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern SERIES = Pattern.compile("(?m)^ottla_finding\\{kind=\"(.+)\",level=\"(.+)\"} (\\d+)");

    private static OttlaCluster cluster;
    private static TroubledGroups groups;

    /** Broker 1 takes the surveys for the metrics, although it has no endpoint. */
    @BeforeAll
    @Timeout(300)
    static void start() throws Exception {
        cluster = OttlaCluster.start(List.of(0, 0, 0), (id, settings) -> {
            settings.set("share.coordinator.state.topic.num.partitions", "1")
                    .set("group.initial.rebalance.delay.ms", "0")
                    .set("log.retention.check.interval.ms", "500");
            if (id > 1) {
                settings.set("ottla.metrics.listener", "localhost:0").set("ottla.console.listener", "localhost:0");
            }
        });
        groups = new TroubledGroups(cluster.bootstrapServers());
        groups.begin();
    }

    @AfterAll
    static void stop() {
        groups.close();
        cluster.close();
    }

    /** A broker remembers a throttled client for a limited time, so this comes first. */
    @ParameterizedTest
    @Order(1)
    @CsvSource(delimiter = '|', textBlock = """
            group-behind      | throttled  | throttles its client throttled-1 by a quota
            group-uncommitted | hung       | has committed nothing in 3 partitions with 15,000 records
            group-uncommitted | partial    | has committed nothing in 2 partitions with 10,000 records
            group-uncommitted | unassigned | Some partitions of orders are assigned to no member
            lag-unknown       | doubtful   | has committed nothing in 1 partition with 5 records
            group-stuck       | crashing   | keeps losing members at offset 2 of few-0
            dead-letters-wait | rejecting  | the topic dlq.missing does not exist
            group-behind      | stopped    | is 2,500 records behind, and has no members
            group-behind      | slight     | The brokers show no cause
            group-left-over   | left-over  | is 5 records behind
            records-missed    | late       | has missed up to 10 records of cut
            retention-held    | future     | holds up the retention of future-0
            """)
    void statusNamesEachTrouble(String kind, String name, String words) {
        await(
                SameFindingsTest::findingsOfStatus,
                all -> all.stream()
                        .filter(one -> kind.equals(one.get("kind")))
                        .filter(one -> name.equals(one.get("group")) || name.equals(one.get("topic")))
                        .anyMatch(one -> (one.get("sentence") + " " + one.get("cause")).contains(words)));
    }

    @Test
    @Order(2)
    void aHealthyGroupHasNoFinding() throws Exception {
        assertThat(findingsOfStatus()).noneMatch(one -> "healthy".equals(one.get("group")));
    }

    @ParameterizedTest
    @Order(2)
    @CsvSource({"hung,", "partial,", "unassigned,", "doubtful,", "healthy, 0", "stopped, 2500"})
    void theConsoleShowsAnUnknownLagAsUnknown(String group, Long lag) throws Exception {
        Object shown = Json.object(console("groups/" + group)).get("lag");

        assertThat(shown == null ? null : Long.valueOf(((Number) shown).longValue()))
                .isEqualTo(lag);
    }

    @Test
    @Order(2)
    void theMetricsHaveNoLagOfZeroWhereItIsUnknown() {
        String page = await(() -> metrics(3), one -> one.contains("{group=\"healthy\",topic=\"few\"} 0"));

        assertThat(page).doesNotContain("{group=\"partial\"");
    }

    @Test
    @Order(3)
    void theConsoleCountsTheDeadLettersOfAllLeaders() throws Exception {
        groups.reject("lettered", Map.of("ottla.share.dead.letters.enable", "true"));

        await(() -> console("groups/lettered"), page -> page.contains("\"deadLetters\":33,"));
    }

    @Test
    @Order(2)
    void groupsListHasTheLagInTimeItsTrendAndTheSameFindings() throws Exception {
        String json = CommandRun.of(
                        GroupStepsProgram::new,
                        "groups",
                        "list",
                        "--json",
                        "--bootstrap-server=" + cluster.bootstrapServers())
                .out();
        List<Map<?, ?>> listed = objects(Json.object(json).get("groups"));

        assertThat(listed)
                .map(group -> group.get("name") + " " + group.get("lag") + " " + group.get("trend")
                        + (group.get("lagMs") instanceof Number age ? " " + age.longValue() / 3_600_000 + "h" : ""))
                .contains("healthy 0 keeps-up 0h", "hung null null", "partial null null", "stopped 2500 steady 1h");
        assertThat(labels(listed.stream()
                        .flatMap(group -> objects(group.get("findings")).stream())
                        .toList()))
                .isEqualTo(labels(findingsOfStatus().stream()
                        .filter(one -> one.get("group") != null)
                        .toList()));
    }

    @Test
    @Order(2)
    void quotasListShowsTheQuotaThatTheFindingNames() {
        assertThat(CommandRun.of(
                                QuotasProgram::new,
                                "quotas",
                                "list",
                                "--bootstrap-server=" + cluster.bootstrapServers())
                        .out())
                .containsPattern("- +throttled-1 +- +consumer_byte_rate +1\\R");
        assertThat(CommandRun.of(
                                QuotasProgram::new,
                                "quotas",
                                "list",
                                "--json",
                                "--bootstrap-server=" + cluster.bootstrapServers())
                        .out())
                .contains("{\"entity\":{\"client-id\":\"throttled-1\"},\"limits\":{\"consumer_byte_rate\":1");
    }

    @Test
    @Order(3)
    void statusTheConsoleAndTheMetricsAgree() {
        assertThat(awaitAgreement("dead-letters-wait warning")).hasSizeGreaterThanOrEqualTo(12);
    }

    @Test
    @Order(4)
    void theyStillAgreeWhenTheBrokerThatSurveysIsDown() {
        cluster.stop(1);

        assertThat(awaitAgreement("broker-down bad")).contains("under-replicated warning", "group-uncommitted warning");
    }

    /** Returns the kind and the level of each finding. */
    private static List<String> awaitAgreement(String expected) {
        return await(
                        () -> List.of(
                                labels(findingsOfStatus()), labelsOfConsole(), labelsOfMetrics(2), labelsOfMetrics(3)),
                        all -> all.getFirst().contains(expected)
                                && all.stream().distinct().count() == 1)
                .getFirst();
    }

    private static List<Map<?, ?>> findingsOfStatus() throws Exception {
        return objects(Json.object(StatusRun.of(cluster.broker(3).bootstrapServers(), "--json")
                        .output())
                .get("findings"));
    }

    private static List<String> labelsOfConsole() throws Exception {
        Map<String, Object> page = Json.object(console("now"));
        return labels(Stream.concat(Stream.of(page), objects(page.get("others")).stream())
                .filter(one -> one.get("kind") != null)
                .toList());
    }

    private static List<String> labelsOfMetrics(int id) throws IOException {
        return SERIES.matcher(metrics(id))
                .results()
                .flatMap(series ->
                        Collections.nCopies(Integer.parseInt(series.group(3)), series.group(1) + " " + series.group(2))
                                .stream())
                .sorted()
                .toList();
    }

    private static List<String> labels(List<? extends Map<?, ?>> findings) {
        return findings.stream()
                .map(one -> one.get("kind") + " " + one.get("level"))
                .sorted()
                .toList();
    }

    private static List<Map<?, ?>> objects(Object array) {
        return ((List<?>) array).stream().<Map<?, ?>>map(one -> (Map<?, ?>) one).toList();
    }

    private static String console(String path) throws IOException {
        return get(cluster.broker(3).consoleEndpoint().orElseThrow(), "/api/" + path);
    }

    private static String metrics(int id) throws IOException {
        return get(cluster.broker(id).metricsEndpoint().orElseThrow(), "/metrics");
    }

    private static String get(Endpoint port, String path) throws IOException {
        try (InputStream page = URI.create("http://" + port + path).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static <T> T await(Callable<T> look, Predicate<T> isRight) {
        AtomicReference<T> last = new AtomicReference<>();
        AtomicReference<Exception> failure = new AtomicReference<>();
        Await.until(PATIENCE, () -> "another result than " + last + ", with the failure " + failure, () -> {
            try {
                last.set(look.call());
                return isRight.test(last.get());
            } catch (Exception e) {
                failure.set(e);
                return false;
            }
        });
        return last.get();
    }
}
