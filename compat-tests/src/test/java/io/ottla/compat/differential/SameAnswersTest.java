package io.ottla.compat.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ottla and Kafka give the same answers to the same requests, except for deliberate differences. The test records the
 * requests of a real client to a third broker. Both brokers then get these requests unchanged, in all other versions,
 * and damaged.
 */
@Guarantee("same-responses")
class SameAnswersTest {
    private static final long SEED = Long.getLong("differential.seed", 20_260_101L);
    private static final int MUTATIONS_EACH = Integer.getInteger("differential.mutations", 12);

    /**
     * Requests whose right answer changes with time. Each broker removes expired members and transactions at a slightly
     * different moment. Kafka also answers a change of settings, quotas, rights or topics a moment before its broker shows
     * the change. So these requests are repeated until the answers are equal, for at most {@link #SETTLED_WITHIN}.
     */
    private static final Set<ApiKeys> TIMED = EnumSet.of(
            ApiKeys.LIST_GROUPS,
            ApiKeys.DESCRIBE_GROUPS,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.LIST_TRANSACTIONS,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKeys.DESCRIBE_ACLS);

    private static final Duration SETTLED_WITHIN = Duration.ofSeconds(20);

    /**
     * The session timeout of members with the consumer protocol. It is longer than the test, so that neither broker
     * removes a member.
     */
    private static final String SESSION_MS = "1800000";

    @TempDir
    private Path folder;

    private final Differences differences = new Differences(MeantDifferences.read());

    @Test
    void recordedTranslatedAndDamagedRequestsHaveEqualAnswers() throws Exception {
        try (RecordingProxy proxy = new RecordingProxy();
                Target recordedTarget = target(
                        TargetKind.OTTLA,
                        "recorded",
                        Map.of("advertised.listeners", "PLAINTEXT://127.0.0.1:" + proxy.port()));
                Target ottlaTarget = target(TargetKind.OTTLA, "ottla", Map.of());
                Target referenceTarget = target(TargetKind.REFERENCE, "reference", Map.of())) {
            proxy.forwardTo(recordedTarget.settings().port());
            recordedTarget.start();
            ottlaTarget.start();
            referenceTarget.start();
            try (Replica recorded = new Replica(recordedTarget);
                    Replica ottla = new Replica(ottlaTarget);
                    Replica reference = new Replica(referenceTarget)) {
                new Traffic(proxy.port()).run();
                recorded.settle(List.of(Traffic.KEPT));
                List<RecordedRequest> requests =
                        proxy.frames().stream().map(RecordedRequest::parse).toList();
                replay(requests, recorded, ottla, reference);
                translate(requests, recorded, ottla, reference);
                damage(requests, recorded, ottla, reference);
            }
        }
        report();
    }

    private Target target(TargetKind kind, String name, Map<String, String> properties) throws IOException {
        Path workFolder = Files.createDirectory(folder.resolve(name));
        TargetSettings settings = TargetSettings.in(workFolder)
                .withQuickGroups()
                // While a target has to wait, Ottla answers with a shorter heartbeat interval.
                .with("group.consumer.assignment.interval.ms", "0")
                .with("group.consumer.max.session.timeout.ms", SESSION_MS)
                .with("group.consumer.session.timeout.ms", SESSION_MS);
        for (Map.Entry<String, String> property : properties.entrySet()) {
            settings = settings.with(property.getKey(), property.getValue());
        }
        return kind.create(settings);
    }

    private void replay(List<RecordedRequest> requests, Replica recorded, Replica ottla, Replica reference)
            throws IOException {
        for (RecordedRequest request : requests) {
            compare(request, "as recorded", request.frame(), recorded, ottla, reference);
            if (request.api() == ApiKeys.CREATE_TOPICS) {
                ottla.settle(Traffic.TOPICS);
                reference.settle(Traffic.TOPICS);
            }
        }
    }

    private void translate(List<RecordedRequest> requests, Replica recorded, Replica ottla, Replica reference)
            throws IOException {
        for (RecordedRequest request : distinct(requests)) {
            for (short version : request.api().allVersions()) {
                RecordedRequest translated = request.in(version).orElse(null);
                if (translated != null && version != request.version()) {
                    compare(translated, "translated", translated.frame(), recorded, ottla, reference);
                }
            }
        }
    }

    private void damage(List<RecordedRequest> requests, Replica recorded, Replica ottla, Replica reference)
            throws IOException {
        for (RecordedRequest request : distinct(requests)) {
            for (int i = 0; i < MUTATIONS_EACH; i++) {
                long seed = SEED + 1000L * request.api().id + i;
                ByteBuffer damaged = Mutation.of(request.frame(), seed);
                compare(request, "damaged by seed " + seed, damaged, recorded, ottla, reference);
            }
        }
    }

    /** The first request of each API and version. */
    private static List<RecordedRequest> distinct(List<RecordedRequest> requests) {
        Map<String, RecordedRequest> first = new LinkedHashMap<>();
        requests.forEach(request -> first.putIfAbsent(request.toString(), request));
        return new ArrayList<>(first.values());
    }

    private void compare(
            RecordedRequest request, String how, ByteBuffer frame, Replica recorded, Replica ottla, Replica reference)
            throws IOException {
        ByteBuffer forOttla = ottla.translated(frame, recorded);
        ByteBuffer forReference = reference.translated(frame, recorded);
        long deadlineNanos = System.nanoTime() + SETTLED_WITHIN.toNanos();
        List<String> ours;
        List<String> theirs;
        do {
            ours = ottla.askPatiently(forOttla);
            theirs = reference.askPatiently(forReference);
            if (ours.equals(Replica.SILENT) && !theirs.equals(Replica.SILENT)) {
                ours = ottla.lateAnswer(forOttla);
            } else if (theirs.equals(Replica.SILENT) && !ours.equals(Replica.SILENT)) {
                theirs = reference.lateAnswer(forReference);
            }
        } while (TIMED.contains(request.api())
                && differences.isUnexplained(request.toString(), ours, theirs)
                && System.nanoTime() - deadlineNanos < 0);
        differences.compare(request.toString(), how, ours, theirs);
    }

    private void report() throws IOException {
        Path report = Installation.scratch().resolve("differences.txt");
        Files.write(report, differences.unexplained());
        assertThat(differences.unexplained())
                .as("unexplained differences in " + differences.compared() + " answers; see " + report)
                .isEmpty();
    }
}
