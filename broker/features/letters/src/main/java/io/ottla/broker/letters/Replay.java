package io.ottla.broker.letters;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Sends the chosen letters that no replay has sent before, or only counts them. */
public record Replay(LetterWalk walk, Choice choice, Routing routing, Limits limits) {
    // A kill shows at most so many records twice to a consumer with read_uncommitted.
    private static final int CHUNK_LETTERS_MAX = 1_000;
    private static final int CHUNK_BYTES_MAX = 2 << 20;

    private static final String DELAY = "ottla.delivery.delay.ms";
    private static final List<String> VALIDATIONS =
            List.of("ottla.key.schema.validation", "ottla.value.schema.validation");

    /**
     * @param target empty to send each record to its source
     * @param isConfirmed tells if the user lets the replay write or read a topic that a letter names
     * @param replaysMax a record that has failed again after so many replays stays
     */
    public record Routing(Optional<String> target, Predicate<String> isConfirmed, int replaysMax) {
        public static final int USUAL_REPLAYS_MAX = 3;
    }

    /** @param lettersMax counts the letters that are handed to the broker, also if it refuses them */
    public record Limits(long lettersMax, int lettersPerSecond) {
        public static final Limits NONE = new Limits(Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    private interface Dispatch {
        void take(Outgoing outgoing) throws IOException;
    }

    /** Counts what {@link #run} would send, and changes nothing. Only a broker can tell if a record fits its schema. */
    public ReplayReport plan() throws IOException {
        ReplayReport report = new ReplayReport();
        Progress progress = new ProgressTopic(walk.cluster(), walk.topic()).read();
        report.end(routeAll(progress::has, report, report::addSent), choice.doubts());
        for (String target : report.targets()) {
            notesOn(target).forEach(report::addNote);
        }
        return report;
    }

    /**
     * Sends the letters.
     *
     * @param report gets each letter once its transaction is committed, and so is also true after a failure
     * @param committed runs after each chunk of letters
     */
    public void run(ReplayReport report, Runnable committed) throws IOException {
        LetterSender sender = new LetterSender(walk.cluster(), walk.topic());
        Chunk chunk = new Chunk(sender, report, committed);
        LetterWalk.End end = routeAll(sender::hasSent, report, chunk::add);
        chunk.send();
        report.end(end, List.of());
    }

    private LetterWalk.End routeAll(Predicate<Position> isReplayed, ReplayReport report, Dispatch dispatch)
            throws IOException {
        AtomicLong routed = new AtomicLong();
        try (Router router = new Router(walk.cluster(), walk.topic(), routing)) {
            requireTarget(router);
            return walk.run((position, letter) -> {
                if (!choice.includes(letter)) {
                    return true;
                }
                if (isReplayed.test(position)) {
                    report.addReplayedBefore();
                    return true;
                }
                try {
                    dispatch.take(router.route(position, letter));
                    return routed.incrementAndGet() < limits.lettersMax();
                } catch (Router.ObstacleException obstacle) {
                    report.addLeft(position, obstacle.getMessage(), "");
                    return true;
                }
            });
        }
    }

    private void requireTarget(Router router) throws IOException {
        try {
            if (routing.target().isPresent()) {
                router.writable(routing.target().get());
            }
        } catch (Router.ObstacleException obstacle) {
            throw new LastingException(obstacle.getMessage());
        }
    }

    /** Tells of the settings that hold records back. Empty if the user may not see them. */
    private List<String> notesOn(String target) throws IOException {
        Map<String, String> settings = walk.cluster()
                .insist(() -> walk.cluster().settingsOf(target, null))
                .orElse(Map.of());
        List<String> notes = new ArrayList<>();
        long delayMs = Long.parseLong(settings.getOrDefault(DELAY, "0"));
        if (delayMs > 0) {
            notes.add(target + " delivers each record after " + Words.span(delayMs));
        }
        if (VALIDATIONS.stream()
                .anyMatch(key -> !settings.getOrDefault(key, "none").equals("none"))) {
            notes.add(target + " checks schemas, and a letter that it refuses stays");
        }
        return notes;
    }

    /** Gathers letters, so that no transaction is open while the replay reads or rests. */
    private final class Chunk {
        private final LetterSender sender;
        private final ReplayReport report;
        private final Runnable committed;
        private final List<Outgoing> letters = new ArrayList<>();
        private long bytes;

        Chunk(LetterSender sender, ReplayReport report, Runnable committed) {
            this.sender = sender;
            this.report = report;
            this.committed = committed;
        }

        void add(Outgoing outgoing) throws IOException {
            letters.add(outgoing);
            bytes += outgoing.bytes();
            if (letters.size() >= Math.min(CHUNK_LETTERS_MAX, limits.lettersPerSecond()) || bytes >= CHUNK_BYTES_MAX) {
                send();
            }
        }

        void send() throws IOException {
            ClientClock clock = walk.cluster().clock();
            long dueMs = clock.steadyMs() + 1_000L * letters.size() / limits.lettersPerSecond();
            sender.send(letters, (outgoing, outcome) -> {
                if (outcome.isOk()) {
                    report.addSent(outgoing);
                } else {
                    String reason = outgoing.target().topic() + " refuses the record with " + outcome.error();
                    report.addLeft(outgoing.letter(), reason, outcome.reason());
                }
            });
            letters.clear();
            bytes = 0;
            committed.run();
            walk.cluster().sleep(dueMs - clock.steadyMs());
        }
    }
}
