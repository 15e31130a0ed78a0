package io.ottla.demo.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.demo.plot.Audience;
import io.ottla.demo.plot.DemoEvent;
import io.ottla.demo.plot.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member commits what it has reported, so nobody reports that again after its kill. */
@Tag("full")
class MemberProcessTest {
    private static final Member MEMBER = new Member(Audience.SCOREBOARD, "scoreboard-1");
    private static final DemoEvent FIRST = new DemoEvent.Assigned(MEMBER, 2);
    private static final DemoEvent LAST = new DemoEvent.Read(MEMBER, "match-1", "1;1;A;X;4");

    @Test
    @Timeout(120)
    void aKillLosesNoReportThatIsStillUnread(@TempDir Path folder) throws IOException, InterruptedException {
        Path asked = folder.resolve("asked");
        Path reported = folder.resolve("reported");
        Process process = JavaProcess.start(Reporter.class, List.of(asked.toString(), reported.toString()));
        BlockingQueue<DemoEvent> events = new LinkedBlockingQueue<>();
        try (MemberProcess member = new MemberProcess(MEMBER, process, event -> {
            events.add(event);
            // As on a busy machine, the reader gets no further before the kill.
            process.onExit().join();
        })) {
            assertThat(events.take()).isEqualTo(FIRST);
            Files.createFile(asked);
            await(reported);

            member.kill();

            assertThat(events).containsExactly(LAST);
        }
    }

    private static void await(Path file) throws InterruptedException {
        while (!Files.exists(file)) {
            Thread.sleep(10);
        }
    }

    /** Makes its last report when the first file exists. Then it creates the second, and waits for the kill. */
    static final class Reporter {
        private Reporter() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            System.out.println(MemberLines.write(FIRST).orElseThrow());
            await(Path.of(args[0]));
            System.out.println(MemberLines.write(LAST).orElseThrow());
            Files.createFile(Path.of(args[1]));
            Thread.currentThread().join();
        }
    }
}
