package io.ottla.demo.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.demo.plot.Names;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The demo leaves no process and no folder behind, however it ends. A script stands in for its broker. */
@Tag("full")
@Timeout(180)
class EndOfDemoTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String STARTS_FOREVER = "sleep 600 & announce; wait";
    private static final String GETS_READY = "echo 'Ottla 1 ready at 127.0.0.1:1, data in x'; announce; exec sleep 600";

    @TempDir
    private Path folder;

    private final List<ProcessHandle> started = new ArrayList<>();

    @AfterEach
    void killWhatIsLeft() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void aMemberThatStartsAfterTheSignalEnds() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Process demo = start(WithLateMember.class, "localhost:" + silent.getLocalPort());
            long pid = Long.parseLong(demo.inputReader(StandardCharsets.UTF_8).readLine());
            ProcessHandle.of(pid).ifPresent(started::add);

            awaitEndOfAll();
        }
    }

    @Test
    void aSignalEndsABrokerThatStillStarts() throws Exception {
        demoWithBroker(STARTS_FOREVER).destroy();

        awaitEndOfAll();
        assertThat(brokerFolder()).doesNotExist();
    }

    @Test
    void aKillEndsARunningBroker() throws Exception {
        demoWithBroker(GETS_READY).destroyForcibly();

        awaitEndOfAll();
        assertThat(brokerFolder()).doesNotExist();
    }

    /** A terminal sends the signal of Ctrl-C to all of them. */
    @Test
    void aSignalToAllProcessesLeavesNoFolder() throws Exception {
        demoWithBroker(STARTS_FOREVER);
        started.forEach(ProcessHandle::destroy);

        awaitEndOfAll();
        assertThat(brokerFolder()).doesNotExist();
    }

    @Test
    void aClosedBrokerIsGoneWithItsFolder() throws Exception {
        try (OwnBroker broker = OwnBroker.start(launcher(GETS_READY))) {
            assertThat(broker.bootstrap()).isEqualTo("127.0.0.1:1");
            awaitBroker(ProcessHandle.current());
        }

        assertThat(started).noneMatch(EndOfDemoTest::runs);
        assertThat(brokerFolder()).doesNotExist();
    }

    @Test
    void aFailedStartGivesItsReasonAndLeavesNoFolder() throws Exception {
        Path launcher = launcher("announce; echo 'a reason' >&2; exit 1");

        assertThatThrownBy(() -> OwnBroker.start(launcher)).hasMessageContaining("did not start: a reason");
        assertThat(brokerFolder()).doesNotExist();
    }

    /** Writes a launcher that creates its folder for data. Its command "announce" tells the test that folder. */
    private Path launcher(String commands) throws IOException {
        return Files.writeString(folder.resolve("ottla"), """
                while [ "$1" != --data ]; do shift; done
                data=$2
                mkdir "$data"
                announce() { printf %s "$data" > "$0.new" && mv "$0.new" "$0.data"; }
                """ + commands);
    }

    private Path brokerFolder() throws IOException {
        return Path.of(Files.readString(folder.resolve("ottla.data"))).getParent();
    }

    private ProcessHandle demoWithBroker(String commands) throws IOException, InterruptedException {
        ProcessHandle demo =
                start(WithBroker.class, launcher(commands).toString()).toHandle();
        awaitBroker(demo);
        return demo;
    }

    private Process start(Class<?> demo, String argument) {
        Process process = JavaProcess.start(demo, List.of(argument));
        started.add(process.toHandle());
        return process;
    }

    private void awaitBroker(ProcessHandle demo) throws InterruptedException {
        await("the broker starts", () -> Files.exists(folder.resolve("ottla.data")));
        demo.descendants().forEach(started::add);
    }

    private void awaitEndOfAll() throws InterruptedException {
        await("all processes end", () -> started.stream().noneMatch(EndOfDemoTest::runs));
    }

    /** In a container, an orphan may stay as a zombie. Java calls a zombie alive, but finds no command for it. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    private static void await(String what, BooleanSupplier isDone) throws InterruptedException {
        long sinceNanos = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            assertThat(Duration.ofNanos(System.nanoTime() - sinceNanos))
                    .as(what)
                    .isLessThan(PATIENCE);
            Thread.sleep(10);
        }
    }

    /** A demo that starts a broker by the launcher in its argument, and waits. */
    static final class WithBroker {
        private WithBroker() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            try (OwnBroker broker = OwnBroker.start(Path.of(args[0]))) {
                System.out.println(broker.bootstrap());
                Thread.currentThread().join();
            }
        }
    }

    /** A demo that starts a member while its JVM shuts down, and prints the member's process id. */
    static final class WithLateMember {
        private WithLateMember() {}

        public static void main(String[] args) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> startMember(args[0])));
        }

        private static void startMember(String bootstrap) {
            try {
                MemberProcess.start("scoreboard-3", new ClientSettings(bootstrap, new Names(""), 6000), event -> {});
            } finally {
                ProcessHandle.current().children().forEach(member -> System.out.println(member.pid()));
            }
        }
    }
}
