package io.ottla.demo;

import io.ottla.demo.client.ClientSettings;
import io.ottla.demo.client.EventFeed;
import io.ottla.demo.client.MemberProcess;
import io.ottla.demo.client.Members;
import io.ottla.demo.client.Replay;
import io.ottla.demo.cricket.Ball;
import io.ottla.demo.plot.Audience;
import io.ottla.demo.plot.Check;
import io.ottla.demo.plot.Checks;
import io.ottla.demo.plot.DemoEvent;
import io.ottla.demo.plot.Member;
import io.ottla.demo.plot.Programme;
import io.ottla.demo.plot.Story;
import io.ottla.demo.screen.Screen;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Runs the demo, which sends each ball of some cricket matches as an event. It has three acts, each with a third of the
 * balls. In the first, everything works. In the second, a consumer is killed and replaced, and an invalid event is
 * sent. In the third, the new consumer takes part. The clients' threads put {@link DemoEvent}s into a queue, and the
 * thread that calls {@link #play} handles them.
 */
final class Demo {
    static final String POISON = "the ball is lost in the river";

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long TICK_MS = 50;
    private static final int ACTS = 3;

    private final ClientSettings settings;
    private final Programme programme;
    private final int ballsASecond;
    private final Screen screen;
    private final Story story;
    private final BlockingQueue<DemoEvent> events = new LinkedBlockingQueue<>();

    Demo(ClientSettings settings, Programme programme, int ballsASecond, Screen screen) {
        this.settings = settings;
        this.programme = programme;
        this.ballsASecond = ballsASecond;
        this.screen = screen;
        this.story = new Story(programme.ballsByMatch());
    }

    /** Runs the whole demo on existing, empty topics. Returns whether all checks hold. */
    boolean play() throws DemoException, InterruptedException {
        try (EventFeed feed = new EventFeed(settings, ballsASecond, events::add);
                Members members = new Members(settings, events::add);
                MemberProcess first = MemberProcess.start("scoreboard-1", settings, events::add);
                MemberProcess second = MemberProcess.start("scoreboard-2", settings, events::add)) {
            List<Member> here = List.of(
                    members.statistics("statistics-1"),
                    members.notifications("notifications-1"),
                    members.retries("notifications-retry-1"));
            playUntil(
                    "all groups to form",
                    s -> s.allHavePartitions(here) && s.allHavePartitions(List.of(first.member(), second.member())));

            List<List<Ball>> acts = programme.parts(ACTS);
            feed.play(acts.get(0));
            playUntil("the first act", s -> s.sent() == acts.get(0).size());

            feed.play(acts.get(1));
            kill(first);
            feed.poison(programme.fixtures().getFirst().matchId(), POISON);
            try (MemberProcess third = replace(first)) {
                int sentThen = acts.get(0).size() + acts.get(1).size();
                List<Member> scorers = List.of(second.member(), third.member());
                playUntil("the replacement", s -> s.sent() == sentThen && s.allHavePartitions(scorers));

                feed.play(acts.get(2));
                playUntil("all groups to read all balls", Demo::isOver);
            }
            return judge();
        }
    }

    private void kill(MemberProcess process) {
        process.kill();
        // An event in the queue may still give partitions to the killed member, so handle the queue first.
        takeIn();
        story.lost(process.member());
        screen.tell(process.member() + " (process " + process.pid() + ") is killed; its group notices that after "
                + settings.sessionTimeoutMs() + " ms");
    }

    private MemberProcess replace(MemberProcess gone) {
        MemberProcess next = MemberProcess.start("scoreboard-3", settings, events::add);
        screen.tell(next.member() + " (process " + next.pid() + ") takes the place of " + gone.member());
        return next;
    }

    private static boolean isOver(Story story) {
        return story.sent() == story.planned()
                && story.isReadByAll()
                && story.deadLettered() > 0
                && story.hasSkippedEvents(Audience.SCOREBOARD)
                && story.hasSkippedEvents(Audience.STATISTICS);
    }

    private boolean judge() {
        screen.tell("replay: everything once more, from offset 0");
        List<Check> checks = Checks.judge(
                story,
                Replay.of(settings.names().events(), settings),
                Replay.of(settings.names().deadLetters(), settings),
                POISON);
        screen.finish(story, checks);
        return checks.stream().allMatch(Check::holds);
    }

    private void playUntil(String what, Predicate<Story> done) throws DemoException, InterruptedException {
        long playingNanos = ballsASecond == 0 ? 0 : programme.balls().size() * 1_000_000_000L / ballsASecond;
        long atMostNanos = PATIENCE.toNanos() + playingNanos;
        long since = System.nanoTime();
        while (!done.test(story)) {
            DemoEvent event = events.poll(TICK_MS, TimeUnit.MILLISECONDS);
            if (event != null) {
                story.apply(event).forEach(screen::tell);
            }
            takeIn();
            screen.draw(story);
            if (story.failure().isPresent()) {
                DemoEvent.Failed failed = story.failure().get();
                throw new DemoException(failed.who() + " cannot go on: " + failed.why());
            }
            if (System.nanoTime() - since > atMostNanos) {
                throw new DemoException("timed out while waiting for " + what);
            }
        }
    }

    /** Handles all events that are in the queue now. */
    private void takeIn() {
        DemoEvent event = events.poll();
        while (event != null) {
            story.apply(event).forEach(screen::tell);
            event = events.poll();
        }
    }
}
