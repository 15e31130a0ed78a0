package io.ottla.controller.configdef;

import io.ottla.storage.remote.Era;
import io.ottla.wire.io.Uuid;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of a topic whose records are, or were, copied from another cluster. Immutable.
 *
 * <pre>
 *   an ordinary or promoted topic ──► reversing ──► copying ◄──► promoting ──► promoted
 *                                         └────────────┴──────────────────────────▲
 * </pre>
 *
 * @param stopped for each partition that is no longer copied, the reason
 * @param forks by partition; none unless the topic has passed the state {@code reversing}
 */
public record TopicMirror(Source source, State state, Map<Integer, String> stopped, List<Fork> forks) {
    /** A cluster with mirrors gives out no producer ids below this one. Those of Kafka stay far lower. */
    public static final long PRODUCER_ID_MIN = 1L << 40;

    /** The limit of such a cluster's first id. Random gaps between later blocks need room up to 2^52. */
    public static final long FIRST_PRODUCER_ID_MAX = 1L << 51;

    /** The source of a topic that {@code ottla backup restore} feeds. Names in the settings are in lower case. */
    public static final String BACKUP = "BACKUP";

    /** The source of a deleted topic that comes back from the bin. Its {@code clusterId} is the former name. */
    public static final String BIN = "BIN";

    /** Like {@link #BIN}, for the old records of a topic that still exists. */
    public static final String BIN_OLD_RECORDS = "BIN-OLD";

    private static final Pattern STOPPED = Pattern.compile("(\\d{1,9}):([a-z]+)");

    /** The steps from a read-only copy to an ordinary topic. */
    public enum State {
        /** Producers get an error, and nothing is copied yet. The logs stand still, so that their forks can be found. */
        REVERSING,
        /** Producers get an error. */
        COPYING,
        /** The copying goes on, and producers are told to retry. */
        PROMOTING,
        PROMOTED;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<State> withId(String id) {
            return Arrays.stream(values())
                    .filter(state -> state.id().equals(id))
                    .findFirst();
        }
    }

    /**
     * The value of {@code ottla.mirror.source}: the components, separated by commas.
     *
     * @param name the source's name in the brokers' settings
     * @param firstEpoch begins the {@link Era} in which the records are copied. The source's own epochs are lower
     * @param createdMs the time at which the mirror was created
     * @param topicId the topic's id at the source; zero before Kafka 2.8
     */
    public record Source(String name, int firstEpoch, long createdMs, Uuid topicId, String clusterId) {
        private static final Pattern TEXT = Pattern.compile("([\\w-]+),(\\d{1,9}),(\\d{1,18}),([\\w-]{22}),(.+)");

        static Optional<Source> parse(String text) {
            Matcher parts = TEXT.matcher(text);
            if (!parts.matches()) {
                return Optional.empty();
            }
            return Optional.of(new Source(
                    parts.group(1),
                    Integer.parseInt(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    Uuid.parse(parts.group(4)),
                    parts.group(5)));
        }

        public boolean isBin() {
            return name.equals(BIN) || name.equals(BIN_OLD_RECORDS);
        }

        /** The lowest leader epoch after the promotion. */
        public int promotedEpoch() {
            return Era.startAfter(firstEpoch);
        }

        /**
         * For a reversed topic: true for an epoch of its own past. The two eras between that past and {@link #firstEpoch} are
         * those in which the source copied the topic, and was promoted.
         */
        public boolean isOfOwnPast(int epoch) {
            return epoch < Era.startBefore(Era.startBefore(firstEpoch));
        }

        /** Returns the keys that put a topic with this source into a state. The caller may add others. */
        public Map<String, String> keysFor(State state) {
            return new TreeMap<>(
                    Map.of(OttlaConfigKeys.MIRROR_SOURCE, text(), OttlaConfigKeys.MIRROR_STATE, state.id()));
        }

        public String text() {
            return name + "," + firstEpoch + "," + createdMs + "," + topicId + "," + clusterId;
        }
    }

    /** Reads a topic's own keys. Empty unless it has a valid source and state. */
    public static Optional<TopicMirror> of(Map<String, String> configs) {
        return of(
                configs.getOrDefault(OttlaConfigKeys.MIRROR_SOURCE, ""),
                configs.getOrDefault(OttlaConfigKeys.MIRROR_STATE, ""),
                configs.getOrDefault(OttlaConfigKeys.MIRROR_STOPPED, ""),
                configs.getOrDefault(OttlaConfigKeys.MIRROR_FORKS, ""));
    }

    public static Optional<TopicMirror> of(ConfigValues values) {
        return of(
                values.text(OttlaConfigKeys.MIRROR_SOURCE),
                values.text(OttlaConfigKeys.MIRROR_STATE),
                String.join(",", values.list(OttlaConfigKeys.MIRROR_STOPPED)),
                values.text(OttlaConfigKeys.MIRROR_FORKS));
    }

    private static Optional<TopicMirror> of(String source, String state, String stopped, String forks) {
        Map<Integer, String> reasons = new TreeMap<>();
        for (Matcher entry = STOPPED.matcher(stopped); entry.find(); ) {
            reasons.putIfAbsent(Integer.parseInt(entry.group(1)), entry.group(2));
        }
        return Source.parse(source.strip())
                .flatMap(origin -> State.withId(state.strip())
                        .map(known -> new TopicMirror(
                                origin, known, Collections.unmodifiableMap(reasons), Fork.parse(forks))));
    }

    /** Empty for a partition that was created as a mirror, or later. */
    public Optional<Fork> forkOf(int partition) {
        return partition < forks.size() ? Optional.of(forks.get(partition)) : Optional.empty();
    }

    public boolean isReversing() {
        return state == State.REVERSING;
    }

    /** True if the records come from a backup or the bin. The source's {@code createdMs} is then the time of the point, or of the deletion. */
    public boolean isRestore() {
        return source.name().equals(BACKUP) || source.isBin();
    }

    public boolean isUnfinishedRestore() {
        return isRestore() && !isPromoted();
    }

    public boolean isPromoted() {
        return state == State.PROMOTED;
    }
}
