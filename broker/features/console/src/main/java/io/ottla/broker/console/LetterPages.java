package io.ottla.broker.console;

import io.ottla.broker.console.action.Actions;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.letters.Choice;
import io.ottla.broker.letters.ClusterLink;
import io.ottla.broker.letters.ErrorGroups;
import io.ottla.broker.letters.LetterSender;
import io.ottla.broker.letters.LetterTopic;
import io.ottla.broker.letters.LetterWalk;
import io.ottla.broker.letters.Outgoing;
import io.ottla.broker.letters.Position;
import io.ottla.broker.letters.RefusedException;
import io.ottla.broker.letters.Replay;
import io.ottla.broker.letters.ReplayReport;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.condition.Search;
import io.ottla.broker.text.condition.Where;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists and replays the dead letters of a topic, as the user. Each request does about a second of the work. Its answer
 * has {@code next}, which the following request passes on, until it is null. Made for one request.
 *
 * <p>A wish has the fields {@code error}, {@code group}, {@code source}, {@code where}, {@code since}, {@code until},
 * {@code to}, {@code maxReplays} and {@code rate}. Its preview names the {@code routes}, and the topic's {@code id} and
 * {@code ends}. The replay takes the wish with {@code id} and {@code ends}, and with the {@code sources} that the user
 * has confirmed.
 */
record LetterPages(ClusterClient client, String topicName) {
    private static final long STEP_MS = 1_000;
    private static final long PATIENCE_MS = 10_000;
    private static final Duration PATTERN_TIME_MAX = Duration.ofSeconds(2);
    private static final Pattern OFFSET = Pattern.compile("[0-9]{1,18}");

    private interface Work<R> {
        R run() throws IOException, Refusal;
    }

    JsonObject errors(Query query) throws IOException, Refusal {
        Position from = positionIn(query.has("next") ? query.text("next") : null);
        return refusing(() -> {
            ClusterLink cluster = link();
            var walk = new LetterWalk(cluster, LetterTopic.find(cluster, topicName), from, STEP_MS);
            return ErrorGroups.of(walk, Choice.ALL).toJson();
        });
    }

    /** Runs a sending, and writes its line of the audit log. */
    interface Audit {
        void of(Actions.Sending sending) throws IOException, Refusal;
    }

    JsonObject post(Fields wish, boolean applies, Audit audit) throws IOException, Refusal {
        if (!applies) {
            return preview(wish);
        }
        ReplayReport report = new ReplayReport();
        audit.of(() -> replay(wish, report));
        return report.toJson().put("applied", true);
    }

    private JsonObject preview(Fields wish) throws IOException, Refusal {
        return refusing(() -> {
            Replay replay = replayOf(wish, anySource -> true);
            LetterTopic topic = replay.walk().topic();
            return replay.plan()
                    .toJson()
                    .put("id", topic.id().toString())
                    .put(
                            "ends",
                            topic.endOffsets().stream().map(String::valueOf).collect(Collectors.joining(",")))
                    .put("applied", false);
        });
    }

    /** Returns the facts for the audit log. The report has the rest, which may quote a record. */
    private JsonObject replay(Fields plan, ReplayReport report) throws IOException, Refusal {
        if (!plan.has("id") || !plan.has("ends") || !plan.has("sources")) {
            throw Refusal.wrong("a replay needs the id and the ends of its preview, and the sources that you confirm");
        }
        return refusing(() -> {
            Replay replay = replayOf(plan, source -> plan.lists("sources", source));
            replay.run(report, () -> {});
            return new JsonObject().put("replayed", report.sentCount()).putTexts("targets", report.targets());
        });
    }

    private Replay replayOf(Fields wish, Predicate<String> isConfirmed) throws IOException, Refusal {
        wish.allow(
                "error",
                "group",
                "source",
                "where",
                "since",
                "until",
                "to",
                "maxReplays",
                "rate",
                "next",
                "id",
                "ends",
                "sources");
        var routing = new Replay.Routing(
                wish.has("to") ? Optional.of(wish.name("to")) : Optional.empty(),
                isConfirmed,
                wish.has("maxReplays")
                        ? (int) wish.number("maxReplays", 1, 1_000_000)
                        : Replay.Routing.USUAL_REPLAYS_MAX);
        var limits = wish.has("rate")
                ? new Replay.Limits(Long.MAX_VALUE, (int) wish.number("rate", 1, Integer.MAX_VALUE))
                : Replay.Limits.NONE;
        Choice choice = choiceIn(wish);
        ClusterLink cluster = link();
        var walk = new LetterWalk(
                cluster,
                previewed(LetterTopic.find(cluster, topicName), wish),
                positionIn(wish.textOrNull("next")),
                STEP_MS);
        return new Replay(walk, choice, routing, limits);
    }

    private static Choice choiceIn(Fields wish) throws Refusal {
        try {
            return new Choice(
                    wish.has("error") ? wish.name("error") : "",
                    wish.has("group") ? wish.name("group") : "",
                    wish.has("source") ? Set.of(wish.name("source")) : Set.of(),
                    wish.has("since") ? wish.number("since", 0, Long.MAX_VALUE) : Choice.ALL.sinceMs(),
                    wish.has("until") ? wish.number("until", 0, Long.MAX_VALUE) : Choice.ALL.untilMs(),
                    Where.parse(wish.has("where") ? wish.name("where") : "")
                            .map(where -> new Search(where, System::nanoTime, PATTERN_TIME_MAX.toNanos())));
        } catch (IllegalArgumentException wrong) {
            throw Refusal.wrong("where: " + wrong.getMessage());
        }
    }

    private static LetterTopic previewed(LetterTopic topic, Fields wish) throws Refusal {
        if (wish.has("id") && !wish.text("id").equals(topic.id().toString())) {
            throw Refusal.outdated("the topic was created again");
        }
        if (!wish.has("ends")) {
            return topic;
        }
        List<String> ends =
                List.of(wish.longText("ends").split(",", topic.endOffsets().size()));
        if (!ends.stream().allMatch(OFFSET.asMatchPredicate())) {
            throw Refusal.wrong("ends must be as in the preview");
        }
        return topic.endingAt(ends.stream().map(Long::valueOf).toList());
    }

    /** @param text null for the beginning */
    private static Position positionIn(String text) throws Refusal {
        return text == null
                ? Position.FIRST
                : Position.parse(text).orElseThrow(() -> Refusal.wrong("next must be as in the last answer"));
    }

    /**
     * Sends the record of one letter, marks the letter as replayed, and returns the record's place. Empty if nothing was
     * sent since the progress cannot be kept: that needs rights which a single message does not.
     */
    Optional<JsonObject> sendBack(Outgoing outgoing, boolean refusesRepeat, Consumer<String> doubts)
            throws IOException, Refusal {
        LetterSender sender;
        try {
            ClusterLink cluster = link();
            sender = new LetterSender(cluster, LetterTopic.find(cluster, topicName));
        } catch (IOException failure) {
            doubts.accept("The letter is not marked as replayed, so a replay may send it again: " + failure.getMessage()
                    + ".");
            return Optional.empty();
        }
        if (sender.hasSent(outgoing.letter())) {
            if (refusesRepeat) {
                throw new Refusal(Refusal.BAD_MESSAGE, "Nothing was sent: this letter has been replayed before");
            }
            doubts.accept("This letter has been replayed before.");
        }
        Reply<Long> outcome = refusing(() -> sender.send(outgoing));
        if (!outcome.isOk()) {
            throw Refusal.of(Refusal.BAD_MESSAGE, "the message was refused", outcome);
        }
        return Optional.of(
                new JsonObject().put("partition", outgoing.target().partition()).put("offset", outcome.value()));
    }

    private ClusterLink link() {
        return new ClusterLink(client, ClientClock.REAL, PATIENCE_MS);
    }

    private static <R> R refusing(Work<R> work) throws IOException, Refusal {
        try {
            return work.run();
        } catch (RefusedException refusal) {
            int status = refusal.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION ? 404 : Refusal.BAD_MESSAGE;
            throw new Refusal(refusal.isForbidden() ? Refusal.FORBIDDEN : status, refusal.getMessage());
        } catch (LastingException failure) {
            throw new Refusal(Refusal.BAD_MESSAGE, failure.getMessage());
        }
    }
}
