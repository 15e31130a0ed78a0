package io.ottla.broker.console.history;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Standing;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Renders the history for one request of a user, as far as the ACLs allow it now. The rules are those of the other
 * pages: records and lags need Describe on the topic and the group, and bytes also need Describe on the cluster.
 */
public final class HistoryPages {
    private static final int FORBIDDEN = 403;

    private final Recorder recorder;
    private final Rights rights;
    private final Range range;

    /** Asks the authorizer about the user. A plug-in may take long, so this is never called on the history's thread. */
    public interface Rights {
        <T> T decide(Function<Access, T> question) throws Refusal;
    }

    /**
     * The part of the cluster's sums that a user may see.
     *
     * @param isWhole true if no present topic is hidden
     * @param firstTick the sums before this tick include a hidden topic that has been deleted
     */
    private record Sight(List<Uuid> topics, boolean isWhole, long firstTick, boolean hasBytes) {}

    public HistoryPages(Recorder recorder, Rights rights, Query query) throws Refusal {
        this.recorder = recorder;
        this.rights = rights;
        this.range = rangeOf(query);
    }

    static Range rangeOf(Query query) throws Refusal {
        return switch (query.text("range")) {
            case "", "hour" -> Range.HOUR;
            case "day" -> Range.DAY;
            default -> throw Refusal.wrong("range must be hour or day");
        };
    }

    /** The sums of all topics. If some topics are hidden from the user, the sums of the others that have a history. */
    public JsonObject cluster() throws Refusal, InterruptedException {
        History.Contents contents = recorder.read(now -> now.history().contents());
        Sight sight = rights.decide(access -> sightOf(contents, access));
        return recorder.read(now -> cluster(now, sight, contents.lastTick()));
    }

    private JsonObject cluster(Recorder.Moment now, Sight sight, long checkedTick) {
        List<UsageSeries> kept = now.history().ofTopics(sight.topics());
        List<UsageSeries> parts = sight.isWhole() ? List.of(now.history().ofCluster()) : kept;
        // A tick may have added a hidden topic while the authorizer decided. The sums then end before that tick.
        long uncheckedTick = now.history().lastTick() > checkedTick ? checkedTick + 1 : Long.MAX_VALUE;
        JsonObject json = frame(now, range)
                .put("allTopics", sight.isWhole())
                .put("topicCount", sight.topics().size())
                .put("keptTopicCount", kept.size())
                .put("full", now.history().lacksRoomForTopics());
        return putUsage(json, true, sight.hasBytes(), quantity -> {
            List<Double> sums = Series.sum(parts.stream().map(quantity).toList(), range, now.lastTick());
            return sight.isWhole() ? hideOutside(sums, sight.firstTick(), uncheckedTick, now.lastTick()) : sums;
        });
    }

    private static Sight sightOf(History.Contents contents, Access access) {
        List<Uuid> topics = contents.present().all().stream()
                .filter(topic -> sees(access, topic.name()))
                .map(TopicImage::id)
                .toList();
        boolean seesAnyName = access.isUnlimited()
                || access.standing().filter(Standing::isSuperUser).isPresent();
        long firstTick = contents.deleted().entrySet().stream()
                .filter(deleted -> !sees(access, deleted.getKey()))
                .mapToLong(Map.Entry::getValue)
                .reduce(seesAnyName ? Long.MIN_VALUE : contents.forgottenTick(), Math::max);
        return new Sight(
                topics, topics.size() == contents.present().all().size(), firstTick, access.sees(Operation.DESCRIBE));
    }

    private static boolean sees(Access access, String topic) {
        return access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
    }

    /** Makes each point unknown that has a tick before {@code fromTick}, or one from {@code untilTick} on. */
    private List<Double> hideOutside(List<Double> sums, long fromTick, long untilTick, long lastTick) {
        for (int index = 0; index < sums.size(); index++) {
            long endTick = (range.pointOf(lastTick) - (sums.size() - 1 - index)) * range.ticksOfPoint;
            if (endTick - range.ticksOfPoint + 1 < fromTick || endTick >= untilTick) {
                sums.set(index, Series.UNKNOWN);
            }
        }
        return sums;
    }

    public JsonObject topic(String name) throws Refusal, InterruptedException {
        if (!rights.decide(access -> sees(access, name))) {
            throw new Refusal(FORBIDDEN, "the history of topic " + name + " needs Describe on the topic");
        }
        TopicImage topic = recorder.view().image().topics().topic(name);
        if (topic == null) {
            throw Refusal.notFound("there is no topic " + name);
        }
        boolean hasBytes = rights.decide(access -> access.sees(Operation.DESCRIBE));
        // The rates count only what producers write. They would be zero while a mirror or a coordinator writes.
        boolean hasProducers = !TopicNames.isInternal(name)
                && !recorder.view().settingsOf(name).isReadOnly();
        return recorder.read(now -> {
            List<UsageSeries> kept = now.history().ofTopics(List.of(topic.id()));
            JsonObject json = frame(now, range)
                    .put("kept", !kept.isEmpty())
                    .put("full", now.history().lacksRoomForTopics());
            return putUsage(
                    json,
                    hasProducers,
                    hasBytes,
                    quantity -> Series.sum(kept.stream().map(quantity).toList(), range, now.lastTick()));
        });
    }

    /** The lag of a group in the topics that the user may see. */
    public JsonObject group(String name) throws Refusal, InterruptedException {
        if (!rights.decide(access -> access.sees(Operation.DESCRIBE, ResourceKind.GROUP, name))) {
            throw new Refusal(FORBIDDEN, "the history of group " + name + " needs Describe on the group");
        }
        List<String> all =
                recorder.read(now -> List.copyOf(now.history().lags().of(name).keySet()));
        List<String> visible = rights.decide(
                access -> all.stream().filter(topic -> sees(access, topic)).toList());
        return recorder.read(now -> {
            Map<String, Series> byTopic = now.history().lags().of(name);
            List<Series> kept = visible.stream()
                    .filter(byTopic::containsKey)
                    .map(byTopic::get)
                    .toList();
            return frame(now, range)
                    .put("kept", !kept.isEmpty())
                    .put("full", now.history().lags().lacksRoom())
                    .putDecimals("lag", Series.sum(kept, range, now.lastTick()));
        });
    }

    /** The last point of a day is not complete yet, so its {@code endTime} may lie in the future. */
    static JsonObject frame(Recorder.Moment now, Range range) {
        long ticksAhead = range.pointOf(now.lastTick()) * range.ticksOfPoint - now.lastTick();
        return new JsonObject()
                .put("time", now.lastMs())
                .put("endTime", now.lastMs() + ticksAhead * Activity.INTERVAL_MS)
                .put("stepMs", range.ticksOfPoint * Activity.INTERVAL_MS)
                .put("since", now.sinceMs())
                .putNumbers("silentBrokers", now.silentBrokers())
                .put("topicsMax", now.limits().topicsMax())
                .put("lagsMax", now.limits().lagsMax());
    }

    @FunctionalInterface
    private interface Points {
        List<Double> of(Function<UsageSeries, Series> quantity);
    }

    private static JsonObject putUsage(JsonObject json, boolean hasRates, boolean hasBytes, Points points) {
        put(json, "recordsPerS", hasRates ? points.of(usage -> usage.recordsPerS) : null);
        put(json, "bytesPerS", hasRates && hasBytes ? points.of(usage -> usage.bytesPerS) : null);
        return put(json, "sizeBytes", hasBytes ? points.of(usage -> usage.sizeBytes) : null);
    }

    private static JsonObject put(JsonObject json, String name, List<Double> points) {
        return points == null ? json.putNull(name) : json.putDecimals(name, points);
    }
}
