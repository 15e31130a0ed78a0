package io.ottla.demo.client;

import io.ottla.demo.plot.Audience;
import io.ottla.demo.plot.Member;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A consumer in the demo's scoreboard group. It runs in its own process, so that the demo can kill it. */
final class MemberMain {
    private static final Duration GONE_WITHIN = Duration.ofSeconds(3);

    private MemberMain() {}

    /** The arguments are the member's name and those of {@link ClientSettings#arguments}. */
    public static void main(String[] args) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Member member = new Member(Audience.SCOREBOARD, args[0]);
        ClientSettings settings = ClientSettings.of(args[1], args[2], args[3]);
        MemberLoop loop = Members.follower(
                member, settings, event -> MemberLines.write(event).ifPresent(out::println));
        Thread running = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> leave(loop, running), "leave"));
        loop.run();
    }

    /** Leaves the group, and waits a short time for that. */
    private static void leave(MemberLoop loop, Thread running) {
        loop.leave();
        try {
            running.join(GONE_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
