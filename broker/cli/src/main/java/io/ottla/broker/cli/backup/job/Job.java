package io.ottla.broker.cli.backup.job;

import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Patience.Action;
import io.ottla.broker.peer.client.Patience.Step;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** One run of a command. It belongs to the command's thread, but work in the background may use its retries. */
public final class Job {
    private static final long PROGRESS_EVERY_MS = 2_000;
    private static final long GAUGE_EVERY_MS = 200;

    private final ClientClock clock;
    private final RandomGenerator random;
    private final Limits limits;
    private final Executor background;
    private final Consumer<String> out;
    private final Set<String> problems = new LinkedHashSet<>();
    private Optional<Gauge> gauge = Optional.empty();
    private Consumer<String> problemListener = _ -> {};
    private long progressMs;

    /** @param background reads or writes one pack while the command talks to the brokers */
    public Job(ClientClock clock, RandomGenerator random, Limits limits, Executor background, Consumer<String> out) {
        this.clock = clock;
        this.random = random;
        this.limits = limits;
        this.background = background;
        this.out = out;
        this.progressMs = clock.steadyMs();
    }

    public ClientClock clock() {
        return clock;
    }

    public RandomGenerator random() {
        return random;
    }

    public Limits limits() {
        return limits;
    }

    public void say(String line) {
        out.accept(line);
    }

    /** Shows the progress on this gauge from now on, and no longer in lines. */
    public void use(Gauge shown) {
        gauge = Optional.of(shown);
    }

    /** Reports a step whose length is unknown, if the last report is some time ago. */
    public void progress(Supplier<String> line) {
        measure(() -> new Gauge.Reading(0, 0, line.get()));
    }

    /** Reports how far a step has come, if the last report is some time ago. */
    public void measure(Supplier<Gauge.Reading> reading) {
        if (clock.steadyMs() - progressMs >= (gauge.isPresent() ? GAUGE_EVERY_MS : PROGRESS_EVERY_MS)) {
            progressMs = clock.steadyMs();
            Gauge.Reading now = reading.get();
            gauge.ifPresentOrElse(shown -> shown.show(now), () -> say("  " + now.text()));
        }
    }

    /** Notes a failure after which the command goes on, and ends with an error. */
    public void problem(String text) {
        if (problems.add(text)) {
            problemListener.accept(text);
        }
    }

    /** Passes each problem on as soon as it is noted. */
    public void onProblem(Consumer<String> listener) {
        problemListener = listener;
    }

    public List<String> problems() {
        return List.copyOf(problems);
    }

    public TargetWriter writerTo(BrokerCalls brokers) {
        return new TargetWriter(brokers, limits.requestTimeoutMs());
    }

    public Patience patience() {
        return new Patience(clock, limits.patienceMs());
    }

    /** Repeats a step until it succeeds, fails for good, or has used up the patience. */
    public <R> R ask(Step<R> step) throws IOException, InterruptedException {
        return patience().ask(step);
    }

    /** Like {@link #ask}. */
    public void insist(Action action) throws IOException, InterruptedException {
        patience().insist(action);
    }

    /** Begins a step in the background, and returns the step that waits for its result. */
    public <R> Step<R> begin(Step<R> step) throws IOException, InterruptedException {
        FutureTask<R> task = new FutureTask<>(step::run);
        background.execute(task);
        if (task.isDone()) {
            R result = await(task);
            return () -> result;
        }
        return () -> await(task);
    }

    private static <R> R await(FutureTask<R> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException failed) {
            switch (failed.getCause()) {
                case IOException cause -> throw cause;
                case InterruptedException cause -> throw cause;
                case Error cause -> throw cause;
                default -> throw new IllegalStateException(failed);
            }
        }
    }
}
