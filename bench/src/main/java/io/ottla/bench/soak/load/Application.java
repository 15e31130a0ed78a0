package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event.Crashed;
import io.ottla.bench.soak.history.Event.Progressed;
import io.ottla.bench.soak.history.Event.Started;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** A thread that runs a workload, one life after the other. */
final class Application {
    private static final long NOTES_PROGRESS_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration AFTER_CRASH = Duration.ofMillis(500);

    private final String name;
    private final Workload workload;
    private final boolean comesAndGoes;
    private Stage stage;
    private Thread thread;
    private volatile boolean isEnding;
    private long progressNanos = System.nanoTime() - NOTES_PROGRESS_EVERY_NANOS;

    private Application(String name, Workload workload, boolean comesAndGoes) {
        this.name = name;
        this.workload = workload;
        this.comesAndGoes = comesAndGoes;
    }

    static List<Application> one(String name, Workload workload) {
        return List.of(new Application(name, workload, false));
    }

    /** Two threads share the workload. */
    static List<Application> pair(String name, Workload workload) {
        return List.of(new Application(name + "-a", workload, false), new Application(name + "-b", workload, true));
    }

    void start(Stage on, RandomGenerator random) {
        stage = on;
        stage.note(new Started(name));
        thread = Thread.ofPlatform().name(name).daemon().start(() -> run(random));
    }

    private void run(RandomGenerator random) {
        try {
            for (int number = 1; !isEnding; number++) {
                long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(random.nextLong(20, 70));
                BooleanSupplier goesOn = () -> !isEnding && (!comesAndGoes || System.nanoTime() - endNanos < 0);
                live(new Life(this, name + "." + number, goesOn, random));
                Thread.sleep(AFTER_CRASH);
            }
        } catch (InterruptedException abandoned) {
            Thread.currentThread().interrupt();
        }
    }

    private void live(Life life) throws InterruptedException {
        try {
            workload.live(life);
        } catch (InterruptedException abandoned) {
            throw abandoned;
        } catch (Exception failure) {
            Throwable cause = failure;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            stage.note(new Crashed(life.client(), cause.toString()));
        }
    }

    /** Any thread may call it. */
    synchronized void progressed() {
        long nowNanos = System.nanoTime();
        if (nowNanos - progressNanos >= NOTES_PROGRESS_EVERY_NANOS) {
            stage.note(new Progressed(name));
            progressNanos = nowNanos;
        }
    }

    synchronized boolean hasProgressedSince(long nanos) {
        return progressNanos - nanos > 0;
    }

    /** Lets the application end after its present step. */
    void end() {
        isEnding = true;
    }

    boolean hasEnded() {
        return !thread.isAlive();
    }

    void abandon() {
        end();
        thread.interrupt();
    }

    /** Groups keep their pace. A poll brings one remote segment, so retention would overtake a slower reader. */
    int slowdown() {
        return workload instanceof Follower ? 1 : stage.slowdown();
    }

    String name() {
        return name;
    }

    Workload workload() {
        return workload;
    }
}
