package io.ottla.broker.letters;

import io.ottla.broker.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the letters of a replay or of its plan. Its size does not depend on their number. */
public final class ReplayReport {
    private static final int REASONS_MAX = 100;

    private final Map<Route, Long> sent = new LinkedHashMap<>();
    private final Map<String, Left> left = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private long replayedBefore;
    private LetterWalk.End end = new LetterWalk.End(Optional.empty(), List.of());

    /** @param source empty text if it is unknown */
    public record Route(String source, String target) {}

    /**
     * The letters that stay for one reason.
     *
     * @param detail the broker's words on the first of them; may be empty text
     */
    public record Left(String reason, long count, Position first, String detail) {}

    void addSent(Outgoing outgoing) {
        sent.merge(new Route(outgoing.source(), outgoing.target().topic()), 1L, Long::sum);
    }

    void addLeft(Position letter, String reason, String detail) {
        String key = left.size() < REASONS_MAX || left.containsKey(reason) ? reason : "other reasons";
        left.merge(
                key,
                new Left(key, 1, letter, detail),
                (old, any) -> new Left(key, old.count() + 1, old.first(), old.detail()));
    }

    void addReplayedBefore() {
        replayedBefore++;
    }

    void addNote(String note) {
        notes.add(note);
    }

    void end(LetterWalk.End reached, List<String> doubts) {
        end = reached;
        notes.addAll(doubts);
    }

    public Map<Route, Long> routes() {
        return Collections.unmodifiableMap(sent);
    }

    public List<String> targets() {
        return sent.keySet().stream().map(Route::target).distinct().toList();
    }

    public long sentCount() {
        return sent.values().stream().mapToLong(Long::longValue).sum();
    }

    public List<Left> left() {
        return List.copyOf(left.values());
    }

    public long replayedBefore() {
        return replayedBefore;
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** The batches that could not be read. */
    public List<String> problems() {
        return end.problems();
    }

    public JsonObject toJson() {
        return end.addTo(new JsonObject()
                .put(
                        "routes",
                        sent.entrySet(),
                        route -> new JsonObject()
                                .put("source", route.getKey().source())
                                .put("target", route.getKey().target())
                                .put("count", route.getValue()))
                .put(
                        "left",
                        left.values(),
                        one -> new JsonObject()
                                .put("reason", one.reason())
                                .put("count", one.count())
                                .put("first", one.first().toString())
                                .put("detail", one.detail()))
                .put("replayedBefore", replayedBefore)
                .putTexts("notes", notes));
    }
}
