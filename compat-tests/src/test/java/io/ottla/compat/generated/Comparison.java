package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.compat.differential.MeantDifferences;
import io.ottla.compat.differential.MeantDifferences.Meant;
import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** A cluster of Kafka and a cluster of Ottla, which get the same steps. */
final class Comparison implements AutoCloseable {
    /** A right response to these requests may take minutes, for example until the other members have joined. */
    private static final Set<ApiKeys> MAY_WAIT =
            Set.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.PRODUCE);

    /** How long a run waits. A quick run finds a difference, and a patient run tells it from a race or a slow machine. */
    enum Pace {
        QUICK(Duration.ofMillis(60), Duration.ofSeconds(1), Duration.ZERO),
        PATIENT(Duration.ofMillis(500), Duration.ofSeconds(5), Duration.ofMillis(100));

        /** After this time without a response from either cluster, the request counts as waiting, and the run goes on. */
        final Duration waitingAfter;

        /** How much later than one cluster the other may respond. */
        final Duration responseWithin;

        /** The pause after each step. */
        final Duration pause;

        Pace(Duration waitingAfter, Duration responseWithin, Duration pause) {
            this.waitingAfter = waitingAfter;
            this.responseWithin = responseWithin;
            this.pause = pause;
        }
    }

    /** @param compared the number of steps that ran. A run ends at a difference, unless that is meant and has equal effects */
    record Outcome(int compared, Optional<Difference> difference) {}

    private record Side(Cluster cluster, Settling settling, Housekeeping housekeeping, Map<String, JsonNode> symbols) {
        static Side prepared(Cluster cluster) {
            cluster.start();
            Settling settling = new Settling(cluster);
            Housekeeping housekeeping = new Housekeeping(cluster, settling);
            housekeeping.prepare();
            return new Side(cluster, settling, housekeeping, Run.symbolsOf(cluster));
        }
    }

    private record Both<T>(T kafka, T ottla) {}

    private record Sent(Step step, Exchange toKafka, Exchange toOttla) {
        void abandon() {
            toKafka.abandon();
            toOttla.abandon();
        }
    }

    private final MeantDifferences meant = MeantDifferences.read();
    private final ExecutorService ottlaThread = Executors.newSingleThreadExecutor();
    private final Cluster kafkaCluster;
    private final Cluster ottlaCluster;
    private Both<Side> sides;
    private long runs;

    private Comparison(Layout layout, Path folder) {
        kafkaCluster = new Cluster(TargetKind.REFERENCE, layout, folder.resolve("kafka"));
        ottlaCluster = new Cluster(TargetKind.OTTLA, layout, folder.resolve("ottla"));
    }

    static Comparison start(Layout layout, Path folder) {
        Comparison comparison = new Comparison(layout, folder);
        try {
            comparison.sides = comparison.both(
                    () -> Side.prepared(comparison.kafkaCluster), () -> Side.prepared(comparison.ottlaCluster));
            return comparison;
        } catch (RuntimeException | Error e) {
            comparison.close();
            throw e;
        }
    }

    Cluster kafka() {
        return kafkaCluster;
    }

    Outcome run(Sequence sequence, Pace pace) {
        runs++;
        Both<Run> run = new Both<>(begin(sides.kafka(), sequence, pace), begin(sides.ottla(), sequence, pace));
        List<Sent> waiting = new ArrayList<>();
        try {
            return compareSteps(sequence.steps(), run, waiting, pace);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(e.getMessage() + " in:\n" + sequence, e);
        } finally {
            waiting.forEach(Sent::abandon);
            both(() -> cleanUp(sides.kafka(), sequence), () -> cleanUp(sides.ottla(), sequence));
        }
    }

    private Run begin(Side side, Sequence sequence, Pace pace) {
        boolean comparesPlacement = sequence.isPlaced() || side.cluster().layout() == Layout.COMBINED;
        Symbols symbols = new Symbols(runs, side.symbols());
        symbols.keep("moment", Json.of(pace.waitingAfter.toMillis() / 2));
        return new Run(side.cluster(), side.settling(), symbols, comparesPlacement);
    }

    private static Side cleanUp(Side side, Sequence sequence) {
        side.housekeeping().cleanUpAfter(sequence.steps());
        return side;
    }

    private Outcome compareSteps(List<Step> steps, Both<Run> run, List<Sent> waiting, Pace pace) {
        for (int count = 1; count <= steps.size(); count++) {
            waiting.addFirst(send(steps.get(count - 1), run, pace));
            LockSupport.parkNanos(pace.pause.toNanos());
            for (Sent sent : List.copyOf(waiting)) {
                if (!hasResponse(sent, pace)) {
                    continue;
                }
                Difference difference = compare(steps.subList(0, count), sent, run);
                Optional<Meant> row = meant.ofOutcome(
                        sent.step().title() + " " + sent.step(), difference.ofKafka(), difference.ofOttla());
                if (row.isEmpty() && !difference.isEmpty()) {
                    return new Outcome(count, Optional.of(difference));
                }
                if (row.filter(Meant::effectsDiffer).isPresent()) {
                    return new Outcome(count, Optional.empty());
                }
                waiting.remove(sent);
                sent.abandon();
            }
        }
        return new Outcome(steps.size(), Optional.empty());
    }

    private Difference compare(List<Step> steps, Sent sent, Both<Run> run) {
        Step step = sent.step();
        Both<List<String>> lines = both(
                () -> run.kafka().finish(step, sent.toKafka().response()),
                () -> run.ottla().finish(step, sent.toOttla().response()));
        return new Difference(
                steps,
                step,
                meant.unexplained(step.title(), Difference.without(lines.kafka(), lines.ottla())),
                meant.unexplained(step.title(), Difference.without(lines.ottla(), lines.kafka())));
    }

    private Sent send(Step step, Both<Run> run, Pace pace) {
        Duration atMost = MAY_WAIT.contains(step.api()) ? pace.waitingAfter : pace.responseWithin;
        Both<Exchange> exchanges = both(
                () -> run.kafka().await(step, run.kafka().send(step), atMost),
                () -> run.ottla().await(step, run.ottla().send(step), atMost));
        return new Sent(step, exchanges.kafka(), exchanges.ottla());
    }

    /** Returns false while both clusters let the request wait. If one has responded, waits for the other. */
    private static boolean hasResponse(Sent sent, Pace pace) {
        List<Exchange> exchanges = List.of(sent.toKafka(), sent.toOttla());
        exchanges.forEach(exchange -> exchange.await(Duration.ZERO));
        if (exchanges.stream().allMatch(Exchange::isPending)) {
            return false;
        }
        // Kafka never responds to a waiting request that its member has repeated.
        boolean isRepeated =
                sent.toOttla().response().path("error_code").asInt() == Errors.COORDINATOR_NOT_AVAILABLE.code();
        exchanges.forEach(exchange -> exchange.await(isRepeated ? pace.waitingAfter : pace.responseWithin));
        return true;
    }

    /** Does the work for both clusters at the same time, so that their timers stay in step. */
    private <T> Both<T> both(Supplier<T> forKafka, Supplier<T> forOttla) {
        CompletableFuture<T> ottla = CompletableFuture.supplyAsync(forOttla, ottlaThread);
        try {
            return new Both<>(forKafka.get(), ottla.join());
        } finally {
            ottla.exceptionally(failure -> null).join();
        }
    }

    @Override
    public void close() {
        kafkaCluster.close();
        ottlaCluster.close();
        ottlaThread.close();
    }
}
