package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.AppendNoOp;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the controller with its real thread, and mostly with a real disk. */
@Timeout(60)
final class ControllerThreadTest {
    @TempDir
    private Path folder;

    /** How far the node's clock is ahead of the real time. */
    private final AtomicLong aheadMs = new AtomicLong();

    private Controller open() throws IOException {
        ControllerSettings settings = new ControllerSettings(
                Harness.NODE,
                Harness.CLUSTER_ID,
                Harness.DIRECTORY,
                folder,
                List.of(new ListenerEndpoint("CONTROLLER", "localhost", 9093, (short) 0)),
                List.of(),
                ControllerSettings.Quorum.DEFAULTS,
                new ControllerSettings.Sessions(Harness.SESSION_TIMEOUT_MS, true),
                0,
                ControllerSettings.Log.DEFAULTS,
                ControllerSettings.Snapshots.DEFAULTS,
                ControllerSettings.Elections.DEFAULTS);
        ControllerEnvironment virtual = new Harness(1).environment(new FileDisk());
        return ControllerStart.open(
                settings,
                new ControllerEnvironment(
                        virtual.disk(),
                        () -> System.currentTimeMillis() + aheadMs.get(),
                        virtual.random(),
                        Runnable::run,
                        virtual.rules(),
                        virtual.onFatal()));
    }

    private static <R> CompletableFuture<R> submit(Controller controller, Command<R> command) {
        CompletableFuture<R> future = new CompletableFuture<>();
        controller.submit(command, new CommandReply<R>() {
            @Override
            public void done(R reply) {
                future.complete(reply);
            }

            @Override
            public void refused(ApiError error) {
                future.completeExceptionally(new Refused(error));
            }
        });
        return future;
    }

    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient ApiError error;

        Refused(ApiError error) {
            super(error.toString());
            this.error = error;
        }
    }

    @Test
    void everyCommandOfSeveralThreadsIsAnswered() throws Exception {
        List<CompletableFuture<AppendNoOp.Done>> answers = new ArrayList<>();
        try (Controller controller = open()) {
            long before = controller.image().applied().offset();
            List<Thread> threads = new ArrayList<>();
            for (int index = 0; index < 4; index++) {
                Thread thread = new Thread(() -> {
                    for (int count = 0; count < 500; count++) {
                        CompletableFuture<AppendNoOp.Done> answer = submit(controller, new AppendNoOp());
                        synchronized (answers) {
                            answers.add(answer);
                        }
                    }
                });
                threads.add(thread);
                thread.start();
            }
            for (Thread thread : threads) {
                thread.join();
            }
            for (CompletableFuture<AppendNoOp.Done> answer : answers) {
                answer.get(30, TimeUnit.SECONDS);
            }
            assertThat(controller.image().applied().offset()).isEqualTo(before + 2_000);
        }
    }

    @Test
    void commandsSubmittedBeforeTheStopAreFinished() throws Exception {
        List<CompletableFuture<AppendNoOp.Done>> answers = new ArrayList<>();
        Controller controller = open();
        for (int count = 0; count < 1_000; count++) {
            answers.add(submit(controller, new AppendNoOp()));
        }
        controller.close();

        assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompleted());
        assertThat(submit(controller, new AppendNoOp()).handle((done, failure) -> ((Refused) failure).error.code()))
                .isCompletedWithValue(ErrorCode.NOT_CONTROLLER);
        controller.close();
    }

    @Test
    void aClockThatIsSetForwardFencesNoBroker() throws Exception {
        try (Controller controller = open()) {
            long epoch = submit(controller, new Harness(1).registration(2, new Uuid(8, 8)))
                    .get(30, TimeUnit.SECONDS);
            long offset = controller.image().applied().offset();
            submit(
                            controller,
                            new BrokerHeartbeat(
                                    2, epoch, offset, false, false, List.of(), Optional.of(List.of()), Reach.UNTOLD))
                    .get(30, TimeUnit.SECONDS);
            assertThat(controller.image().nodes().broker(2).fenced()).isFalse();

            aheadMs.set(TimeUnit.HOURS.toMillis(1));
            // The timers run after the first command and before the second.
            submit(controller, new AppendNoOp()).get(30, TimeUnit.SECONDS);
            submit(controller, new AppendNoOp()).get(30, TimeUnit.SECONDS);

            assertThat(controller.image().nodes().broker(2).fenced()).isFalse();
        }
    }

    @Test
    void anExceptionInADecisionRefusesThatCommandOnly() throws Exception {
        record Mistake() implements Command<String> {
            @Override
            public Decision<String> decide(DecisionInput input) {
                throw new IllegalStateException("a mistake");
            }
        }
        try (Controller controller = open()) {
            CompletableFuture<ErrorCode> refused =
                    submit(controller, new Mistake()).handle((done, failure) -> ((Refused) failure).error.code());

            assertThat(refused.get(30, TimeUnit.SECONDS)).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
            assertThat(submit(controller, new AppendNoOp()).get(30, TimeUnit.SECONDS))
                    .isNotNull();
        }
    }

    @Test
    void aDecisionThatCannotBeEncodedRefusesThatCommandOnly() throws Exception {
        record Unwritable() implements Command<String> {
            @Override
            public Decision<String> decide(DecisionInput input) {
                ConfigRecord record =
                        new ConfigRecord().resourceName("t").name("key").value("v".repeat(40_000));
                return Decision.atomic(List.of(new VersionedRecord(record, 0)), "done");
            }
        }
        try (Controller controller = open()) {
            CompletableFuture<ErrorCode> refused =
                    submit(controller, new Unwritable()).handle((done, failure) -> ((Refused) failure).error.code());

            assertThat(refused.get(30, TimeUnit.SECONDS)).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
            assertThat(submit(controller, new AppendNoOp()).get(30, TimeUnit.SECONDS))
                    .isNotNull();
        }
    }

    @Test
    void aCommandIsAnsweredEvenIfAListenerFails() throws Exception {
        try (Controller controller = open()) {
            long end = controller.image().applied().offset();
            controller.addListener((before, after, delta) -> {
                if (after.applied().offset() > end) {
                    throw new IllegalStateException("a mistake");
                }
            });

            CompletableFuture<ErrorCode> refused =
                    submit(controller, new AppendNoOp()).handle((done, failure) -> ((Refused) failure).error.code());

            assertThat(refused.get(30, TimeUnit.SECONDS)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    /**
     * Each sync moves the simulated clock by ten seconds. A no-op record is due every ten seconds. So the next record
     * is due right after each sync. A thread that slept before each record would be too slow for this test.
     */
    @Test
    void theThreadDoesNotSleepAfterATurnThatTookLong() throws Exception {
        Harness harness = new Harness(1);
        harness.noOpIntervalMs = 10_000;
        harness.open();
        harness.nowMs += harness.noOpIntervalMs;
        harness.disk.inject((operation, path) -> {
            harness.nowMs += operation == SimulatedDisk.Operation.FORCE ? harness.noOpIntervalMs : 0;
            return Optional.empty();
        });
        CountDownLatch images = new CountDownLatch(10);
        harness.loop().addListener((before, after, delta) -> images.countDown());
        harness.loop().start();

        assertThat(images.await(50, TimeUnit.SECONDS)).isTrue();
        harness.loop().close();
    }

    @Test
    void aClosedControllerOpensAgain() throws Exception {
        open().close();
        try (Controller controller = open()) {
            assertThat(controller.quorum().leaderEpoch()).isEqualTo(2);
        }
    }
}
