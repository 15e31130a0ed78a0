package io.ottla.compat.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client that creates state without end is refused. Other clients go on, and the broker restarts on its folder. */
@Guarantee("careless-clients")
class EndlessStateTest {
    private static final String HEAP = "128m";
    private static final long BUDGET_BYTES = (128L << 20) / 100 * 45;
    private static final int STEPS_MAX = 500_000;
    /** A step may come before its coordinator has loaded. */
    private static final Set<Errors> HARMLESS =
            Set.of(Errors.NONE, Errors.MEMBER_ID_REQUIRED, Errors.COORDINATOR_LOAD_IN_PROGRESS);

    @TempDir
    private Path folder;

    /** The heap takes the default budget. */
    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void eachFloodFitsIntoASmallHeap(Flood flood) throws Exception {
        try (Target target = TargetKind.OTTLA.create(settings())) {
            target.start();
            Neighbours neighbours = new Neighbours(target);
            neighbours.work();
            long heapBefore = liveHeapBytes(target);

            try (FloodClient client = connect(target)) {
                floodUntilRefused(flood, client);
                long keptBytes = liveHeapBytes(target) - heapBefore;
                System.out.printf("%s keeps %d %% of the budget%n", flood, 100 * keptBytes / BUDGET_BYTES);
                assertThat(keptBytes).as("the true size of the state").isBetween(BUDGET_BYTES / 8, BUDGET_BYTES);
                neighbours.work();
            }
            assertThat(budgetLines(target))
                    .containsSubsequence(
                            "WARN", "will soon refuse", "ERROR", "no memory left", "ottla.state.max.bytes");

            target.kill();
            target.start();
            neighbours.work();
        }
    }

    /** A few floods, at a small budget. The long tier has all, in the test above. */
    @ParameterizedTest
    @EnumSource(names = {"CONSUMER_MEMBERS", "TRANSACTIONAL_IDS"})
    void aFloodEndsAtTheBudget(Flood flood) throws Exception {
        try (Target target = TargetKind.OTTLA.create(settings().with("ottla.state.max.bytes", "2000000"))) {
            target.start();
            Neighbours neighbours = new Neighbours(target);
            neighbours.work();
            try (FloodClient client = connect(target)) {
                floodUntilRefused(flood, client);
                neighbours.work();
            }
        }
    }

    @Test
    void aFolderOverTheBudgetOpensWholeAndDeletedGroupsMakeRoom() throws Exception {
        TargetSettings roomy = settings().with("ottla.state.max.bytes", "6000000");
        Set<String> stored;
        try (Target target = TargetKind.OTTLA.create(roomy)) {
            target.start();
            new Neighbours(target).work();
            try (FloodClient client = connect(target)) {
                floodUntilRefused(Flood.GROUPS_WITH_OFFSETS, client);
            }
            stored = groupIds(target);
        }
        try (Target target = TargetKind.OTTLA.create(roomy.with("ottla.state.max.bytes", "2000000"))) {
            target.start();
            assertThat(groupIds(target)).isEqualTo(stored);
            try (FloodClient client = new FloodClient(target, Uuid.ZERO_UUID);
                    Admin admin = Clients.admin(target)) {
                assertThat(Flood.CLASSIC_GROUPS.step(client, STEPS_MAX).errorCounts())
                        .containsOnlyKeys(Errors.POLICY_VIOLATION);
                assertThat(Flood.GROUPS_WITH_OFFSETS.step(client, 1).errorCounts())
                        .containsOnlyKeys(Errors.NONE);

                Clients.get(admin.deleteConsumerGroups(stored).all());
                assertThat(Flood.CLASSIC_GROUPS.step(client, STEPS_MAX).errorCounts())
                        .containsOnlyKeys(Errors.NONE);
            }
        }
    }

    /** AssertJ's search takes quadratic time, and the whole log has an audit line for each new group. */
    private static String budgetLines(Target target) throws IOException {
        return Files.readAllLines(target.logFile()).stream()
                .filter(line -> line.contains("StateBudget"))
                .collect(Collectors.joining("\n"));
    }

    private static Set<String> groupIds(Target target) {
        try (Admin admin = Clients.admin(target)) {
            return Clients.ask(() -> admin.listGroups().all()).stream()
                    .map(GroupListing::groupId)
                    .collect(Collectors.toSet());
        }
    }

    private TargetSettings settings() {
        String timeoutMs = String.valueOf(Flood.TIMEOUT_MS);
        TargetSettings settings = TargetSettings.in(folder)
                .withOttlaHeap(HEAP)
                .with("group.streams.initial.rebalance.delay.ms", "0")
                .with("share.coordinator.state.topic.num.partitions", "1");
        for (String type : List.of("consumer", "share", "streams")) {
            settings = settings.with("group." + type + ".max.session.timeout.ms", timeoutMs)
                    .with("group." + type + ".session.timeout.ms", timeoutMs);
        }
        return settings;
    }

    private static FloodClient connect(Target target) throws IOException {
        Clients.createTopic(target, Flood.TOPIC, Flood.PARTITIONS, Map.of());
        try (Admin admin = Clients.admin(target)) {
            Uuid topicId = Clients.get(
                            admin.describeTopics(List.of(Flood.TOPIC)).allTopicNames())
                    .get(Flood.TOPIC)
                    .topicId();
            return new FloodClient(target, topicId);
        }
    }

    private static void floodUntilRefused(Flood flood, FloodClient client) {
        for (int step = 0; step < STEPS_MAX; step++) {
            AbstractResponse answer = flood.step(client, step);
            Set<Errors> errors = new TreeSet<>(answer.errorCounts().keySet());
            if (errors.contains(Errors.POLICY_VIOLATION)) {
                System.out.printf("%s was refused at step %d within %d ms%n", flood, step, client.lastAnswerMs());
                assertThat(step).as("the steps before the refusal").isPositive();
                if (answer.apiKey().name.endsWith("GroupHeartbeat") || flood == Flood.PRODUCERS) {
                    assertThat(answer.data().toString()).contains("no memory left", "ottla.state.max.bytes");
                }
                return;
            }
            assertThat(HARMLESS).as("the errors of step %d", step).containsAll(errors);
        }
        throw new AssertionError(flood + " was never refused");
    }

    /** The histogram begins with a full collection, and ends with the sum of all objects. */
    private static long liveHeapBytes(Target target) throws IOException {
        String jcmd = Installation.java().resolveSibling("jcmd").toString();
        Process process = new ProcessBuilder(jcmd, String.valueOf(target.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String histogram = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = Pattern.compile("Total +\\d+ +(\\d+)").matcher(histogram);
        assertThat(total.find()).as("the sum in %s", histogram).isTrue();
        return Long.parseLong(total.group(1));
    }
}
