package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.function.Predicate;

/**
 * How far a point's records reach beyond its time. A run copies later records where compaction, retention or a
 * transaction forces it to.
 *
 * @param ms no record was written more than this after the point's time, except in {@code _schemas}
 * @param topics those that got further records well after the run had noted their ends
 * @param othersMs like {@code ms}, for all other topics
 */
public record Overrun(long ms, List<String> topics, long othersMs) {
    /** Also stands for that of a point which does not tell. */
    public static final Overrun NONE = new Overrun(0, List.of(), 0);

    /** Even a quick run needs this time to note the logs' ends. */
    public static final long USUAL_MS = 1_000;

    /** Like {@link #ms}, for some of the topics. */
    public long msOf(Predicate<String> isWanted) {
        return topics.stream().anyMatch(isWanted) ? ms : othersMs;
    }

    JsonObject toJson() {
        return new JsonObject().put("ms", ms).putTexts("topics", topics).put("othersMs", othersMs);
    }

    static Overrun of(JsonFields json) {
        return new Overrun(json.number("ms"), JsonLines.texts(json, "topics"), json.number("othersMs"));
    }
}
