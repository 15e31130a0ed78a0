package io.ottla.broker.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.upkeep.RemovedPoints;
import io.ottla.broker.cli.backup.upkeep.Validation;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.mirror.ReportedDelays;
import io.ottla.broker.cli.restore.point.BackupRestore;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Usage;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FetchRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Runs of {@code ottla backup} on a {@link RuledStore}, by a clock that begins a year ago. Waits take no time. */
final class PastRuns implements ClientClock {
    static final long DAY_MS = 86_400_000;

    final RuledStore store;

    /** May change each answer of the broker. */
    Consumer<ApiMessage> onAnswer = answer -> {};

    private final BackupSite backup;
    private final RandomGenerator random = new SplittableRandom(1);
    private final Deque<Executable> beforeFetches = new ArrayDeque<>();
    private long timeMs = System.currentTimeMillis() - 365 * DAY_MS;

    private interface Work {
        void run(BrokerCalls brokers, BackupStore store) throws IOException, InterruptedException;
    }

    PastRuns(BackupSite backup) {
        this.backup = backup;
        this.store = new RuledStore(backup.folder, this);
    }

    @Override
    public long nowMs() {
        return timeMs;
    }

    @Override
    public long steadyMs() {
        return timeMs;
    }

    @Override
    public void sleep(long ms) {
        timeMs += ms;
    }

    void beforeNextFetch(Executable event) {
        beforeFetches.add(event);
    }

    CommandRun create(String... options) throws InterruptedException {
        return run((brokers, objects) -> new Backup(
                        brokers,
                        objects,
                        BackupOptions.order(parse(BackupOptions.create(), options)),
                        ReportedDelays::at)
                .run());
    }

    CommandRun restore(String... options) throws InterruptedException {
        return run((brokers, objects) ->
                new BackupRestore(brokers, objects, BackupOptions.wish(parse(BackupOptions.restore(), options))).run());
    }

    CommandRun validate() throws InterruptedException {
        return run((brokers, objects) -> new Validation(objects, false).run());
    }

    CommandRun undelete() throws InterruptedException {
        return run((brokers, objects) -> new RemovedPoints(objects).bringBack());
    }

    private static Arguments parse(Usage step, String... options) {
        return step.parse(
                Stream.concat(Stream.of("--path=unused"), Stream.of(options)).toArray(String[]::new));
    }

    private CommandRun run(Work work) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        Job job = new Job(this, random, Limits.USUAL, Runnable::run, lines::add);
        var address = new PeerAddress(
                "127.0.0.1", backup.site.broker.endpoints().getFirst().port());
        try (var client = new CommandClient(new Connector(ClientSecurity.NONE), List.of(address))) {
            BrokerCalls brokers = (id, call) -> {
                if (call.newest() instanceof FetchRequest && !beforeFetches.isEmpty()) {
                    assertDoesNotThrow(beforeFetches.remove());
                }
                ApiMessage answer = client.send(id, call);
                onAnswer.accept(answer);
                return answer;
            };
            work.run(brokers, new BackupStore(store, "", job));
        } catch (IOException failure) {
            job.problem(failure.getMessage());
        }
        return new CommandRun(
                job.problems().isEmpty() ? ExitCode.OK : ExitCode.FAILED,
                String.join("\n", lines),
                String.join("\n", job.problems()));
    }
}
