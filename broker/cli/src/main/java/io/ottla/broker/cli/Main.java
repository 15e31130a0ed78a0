package io.ottla.broker.cli;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.node.machine.SystemMemory;
import io.ottla.storage.dirs.MetaProperties;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.DirectMemory;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * The start of the program. Everything that affects the process as a whole is here: exit codes, signals and standard
 * output.
 *
 * <p>In this file, use lambdas only in {@link EmbeddedBroker}. {@link Rehearsal} runs it too, so the classes of its
 * lambdas are in an archive. For any other lambda here, the JVM would generate a class at each start.
 */
public final class Main {
    /** Set by {@code kafka-server-start.sh}. */
    private static final String IN_PLACE_OF_KAFKA = "ottla.server";

    private Main() {}

    public static void main(String[] args) throws InterruptedException {
        Instant since = ProcessStart.ofThisOne();
        StandardOutputLogging.useForNode(args);
        PrintStream out = StandardOutputLogging.resultStream(args);
        Program.Outcome outcome = new Program(new StoppedBySignal(), System.getenv(), out, System.err).run(since, args);
        if (outcome instanceof Program.Outcome.Serving) {
            serveUntilSignal();
        } else if (outcome instanceof Program.Outcome.Done done) {
            System.exit(done.exitCode());
        }
    }

    private static void serveUntilSignal() throws InterruptedException {
        if (System.getProperty(IN_PLACE_OF_KAFKA) != null) {
            // Scripts that start Kafka wait for the last three words.
            System.out.println("Ottla serves in place of Kafka: Kafka Server started");
        }
        new CountDownLatch(1).await();
    }

    /** Starts a broker in this process. */
    static final class EmbeddedBroker implements Program.Starter {

        @Override
        public Program.Running start(NodeConfig settings) {
            SystemMemory.processLimit()
                    .ifPresent(bytes ->
                            System.getProperties().putIfAbsent(DirectMemory.PROCESS_LIMIT, Long.toString(bytes)));
            Ottla broker = Ottla.start(SettingsBridge.wrap(settings), EmbeddedBroker::giveUp);
            return new Program.Running() {
                @Override
                public List<Endpoint> endpoints() {
                    return broker.endpoints();
                }

                @Override
                public Optional<Endpoint> console() {
                    return broker.consoleEndpoint();
                }

                @Override
                public Optional<String> schemaRegistryUrl() {
                    return broker.schemaRegistryUrl();
                }

                @Override
                public Optional<Endpoint> testControl() {
                    return broker.testEndpoint();
                }

                @Override
                public Optional<Endpoint> metrics() {
                    return broker.metricsEndpoint();
                }

                @Override
                public void close() {
                    broker.closeGracefully();
                }
            };
        }

        /** Ends the process, so that its supervisor can start it again. The last line on standard error says why. */
        static void giveUp(Throwable cause) {
            Optional<String> advice = adviceForRemovedFolder(cause);
            if (advice.isPresent()) {
                LoggerFactory.getLogger(Main.class).error("The broker has failed and ends: {}", advice.get());
            } else {
                LoggerFactory.getLogger(Main.class).error("The broker has failed and ends", cause);
            }
            System.err.println("ottla: the broker has failed: " + advice.orElse(Program.reason(cause)));
            QueuedOutput.flushAndHalt(ExitCode.FAILED);
        }
    }

    /** Empty if the failure has another cause. */
    static Optional<String> adviceForRemovedFolder(Throwable failure) {
        Throwable inner = failure instanceof StorageFailure ? failure : failure.getCause();
        // A new topic may have made the folder again, but not the file that marks it as formatted.
        if (inner instanceof StorageFailure refused
                && refused.getCause() instanceof NoSuchFileException
                && Files.notExists(refused.logDir().resolve(MetaProperties.FILE_NAME))) {
            return Optional.of(
                    "its log directory " + refused.logDir() + " was removed, moved or unmounted while in use."
                            + " If you need its records, put it back before the next start");
        }
        return Optional.empty();
    }

    /** Listens for signals before the start, since a broker serves its first clients before the start returns. */
    private static final class StoppedBySignal implements Program.Starter {
        @Override
        public Program.Running start(NodeConfig settings) {
            StopThread stop = new StopThread();
            Runtime.getRuntime().addShutdownHook(stop);
            try {
                stop.broker = new EmbeddedBroker().start(settings);
                return stop.broker;
            } finally {
                stop.startEnded.countDown();
            }
        }
    }

    /** Stops the broker cleanly on a signal. The process then exits with 0 instead of the signal's number. */
    private static final class StopThread extends Thread {
        /** A start that takes longer, such as one that waits for controllers, ends with the signal's number. */
        private static final long START_WAIT_MS = 2_000;

        private final CountDownLatch startEnded = new CountDownLatch(1);

        /** Null until the start has succeeded. */
        private volatile Program.Running broker;

        private StopThread() {
            super("stop");
        }

        @Override
        public void run() {
            try {
                if (startEnded.await(START_WAIT_MS, TimeUnit.MILLISECONDS) && broker != null) {
                    QueuedOutput.flushAndHalt(stopBroker());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private int stopBroker() {
            try {
                broker.close();
                System.out.println("Ottla stopped");
                return ExitCode.OK;
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(Main.class)
                        .error("The broker did not stop cleanly. Its next start may take longer, to check the logs", e);
                return ExitCode.FAILED;
            }
        }
    }
}
