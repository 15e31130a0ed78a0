package io.ottla.demo.client;

import io.ottla.demo.plot.Audience;
import io.ottla.demo.plot.DemoEvent;
import io.ottla.demo.plot.Member;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A member of the scoreboard group in its own process. {@link #kill} ends the process before the member can leave the
 * group. Any thread may use this class.
 */
public final class MemberProcess implements AutoCloseable {
    private static final long GONE_WITHIN_SECONDS = 5;

    private final Member member;
    private final Process process;
    private final Thread reader;

    MemberProcess(Member member, Process process, Consumer<DemoEvent> events) {
        this.member = member;
        this.process = process;
        this.reader = Thread.ofPlatform().daemon().name(member.name()).start(() -> forward(events));
    }

    public static MemberProcess start(String name, ClientSettings settings, Consumer<DemoEvent> events) {
        List<String> arguments = new ArrayList<>(List.of(name));
        arguments.addAll(List.of(settings.arguments()));
        Process process = JavaProcess.start(MemberMain.class, arguments);
        return new MemberProcess(new Member(Audience.SCOREBOARD, name), process, events);
    }

    public Member member() {
        return member;
    }

    public long pid() {
        return process.pid();
    }

    /** Kills the process, and waits until all of its earlier reports are passed on. */
    public void kill() {
        // Process.destroyForcibly() would also close the output, and drop reports of records that are committed.
        process.toHandle().destroyForcibly();
        try {
            reader.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void forward(Consumer<DemoEvent> events) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String line = lines.readLine();
            while (line != null) {
                events.accept(MemberLines.read(member, line));
                line = lines.readLine();
            }
        } catch (IOException e) {
            // The output of a killed process may end within a line.
            return;
        }
    }

    /** Lets the member leave its group and ends the process. Does nothing if it has ended. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(GONE_WITHIN_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
