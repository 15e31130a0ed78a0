package io.ottla.broker.letters;

import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The chosen letters of a topic, counted by their error, source and group. */
public final class ErrorGroups {
    /** An error may contain an id. The letters with further errors are counted together. */
    static final int GROUPS_MAX = 200;

    private static final int TEXT_LENGTH_MAX = 200;
    private static final Cause OTHERS = new Cause("(other errors)", "", "");

    private final Map<Cause, Group> groups = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private LetterWalk.End end;

    /** Each part is empty text if the headers lack it. */
    public record Cause(String error, String source, String group) {}

    /**
     * @param waiting the letters that no replay has sent
     * @param newest the letter with the highest timestamp, which has this {@code message}
     */
    public record Group(Cause cause, long waiting, long replayed, long newestMs, Position newest, String message) {
        private Group plus(Group other) {
            Group newer = other.newestMs >= newestMs ? other : this;
            return new Group(
                    cause,
                    waiting + other.waiting,
                    replayed + other.replayed,
                    newer.newestMs,
                    newer.newest,
                    newer.message);
        }

        private JsonObject toJson() {
            return new JsonObject()
                    .put("error", cause.error())
                    .put("source", cause.source())
                    .put("group", cause.group())
                    .put("waiting", waiting)
                    .put("replayed", replayed)
                    .put("newestTime", newestMs)
                    .put("newest", newest.toString())
                    .put("message", message);
        }
    }

    private ErrorGroups() {}

    public static ErrorGroups of(LetterWalk walk, Choice choice) throws IOException {
        ErrorGroups found = new ErrorGroups();
        Progress progress = found.progressIfAllowed(walk);
        found.end = walk.run((position, letter) -> {
            if (choice.includes(letter)) {
                found.add(position, letter, progress.has(position));
            }
            return true;
        });
        found.notes.addAll(choice.doubts());
        return found;
    }

    private Progress progressIfAllowed(LetterWalk walk) throws IOException {
        ProgressTopic topic = new ProgressTopic(walk.cluster(), walk.topic());
        try {
            return topic.read();
        } catch (UnknownProgressException unknown) {
            notes.add("all letters count as waiting: " + unknown.getMessage());
            return new Progress(walk.topic().id());
        } catch (RefusedException refusal) {
            if (!refusal.isForbidden()) {
                throw refusal;
            }
            notes.add("all letters count as waiting, since you may not read the topic " + topic.name());
            return new Progress(walk.topic().id());
        }
    }

    private void add(Position position, DeadLetter letter, boolean isReplayed) {
        DeadLetter.Failure failure = letter.failure();
        Cause own = new Cause(shortened(failure.error()), letter.source(), shortened(letter.group()));
        Cause cause = groups.size() < GROUPS_MAX || groups.containsKey(own) ? own : OTHERS;
        int replayed = isReplayed ? 1 : 0;
        groups.merge(
                cause,
                new Group(
                        cause,
                        1 - replayed,
                        replayed,
                        letter.record().timestamp(),
                        position,
                        shortened(failure.message())),
                Group::plus);
    }

    /** The start of a text still chooses its letters, so it gets no mark. */
    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) > TEXT_LENGTH_MAX
                ? text.substring(0, text.offsetByCodePoints(0, TEXT_LENGTH_MAX))
                : text;
    }

    /** Those with most waiting letters come first. */
    public List<Group> groups() {
        return groups.values().stream()
                .sorted(Comparator.comparingLong(Group::waiting).reversed())
                .toList();
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** The batches that could not be read. */
    public List<String> problems() {
        return end.problems();
    }

    public JsonObject toJson() {
        return end.addTo(new JsonObject().put("errors", groups(), Group::toJson).putTexts("notes", notes));
    }
}
