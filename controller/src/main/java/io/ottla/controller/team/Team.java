package io.ottla.controller.team;

import io.ottla.broker.text.LogText;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ConfigResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The owner and the limits of the topics whose names begin with a prefix. An empty limit does not hold.
 *
 * @param maxBytes for all replicas together, once each has grown as far as its retention allows
 */
public record Team(
        String prefix, String owner, OptionalInt maxPartitions, OptionalLong maxBytes, OptionalInt minReplicas) {
    /** With a prefix after it, the key of a team among the settings of all brokers. */
    public static final String KEY = "ottla.team.";

    public static final String OWNER = "owner";
    public static final String MAX_PARTITIONS = "maxPartitions";
    public static final String MAX_BYTES = "maxBytes";
    public static final String MIN_REPLICAS = "minReplicas";

    private static final List<String> FIELDS = List.of(OWNER, MAX_PARTITIONS, MAX_BYTES, MIN_REPLICAS);
    private static final int OWNER_LENGTH_MAX = 200;

    /** The lowest {@code segment.bytes}. A lower limit admits no topic, and so probably lacks its unit. */
    private static final long SEGMENT_BYTES_MIN = 1 << 20;

    /** @throws IllegalArgumentException with a message for the user */
    public Team {
        // A dot begins valid names, although it is none itself.
        if (TopicNames.validate(prefix.replace('.', '_')).isPresent()) {
            throw new IllegalArgumentException("the prefix " + LogText.quoted(prefix)
                    + " must be the beginning of a topic's name, such as 'pay.', without wildcards");
        }
        if (owner.isBlank()
                || owner.length() > OWNER_LENGTH_MAX
                || !LogText.printable(owner).equals(owner)) {
            throw new IllegalArgumentException(
                    "the owner must be one line of 1 to " + OWNER_LENGTH_MAX + " characters");
        }
        if (maxPartitions.orElse(1) < 1 || maxBytes.orElse(1) < 1 || minReplicas.orElse(1) < 1) {
            throw new IllegalArgumentException("a limit must be 1 or more");
        }
        if (maxBytes.orElse(SEGMENT_BYTES_MIN) < SEGMENT_BYTES_MIN) {
            throw new IllegalArgumentException(MAX_BYTES + " is " + Words.some(maxBytes.getAsLong(), "byte")
                    + ", which is less than the smallest segment; a file takes a unit, as in 500GiB");
        }
    }

    /** Reads a stored team. Returns empty for an invalid value, which only a controller of Kafka or of release 1.4.0 stores. */
    static Optional<Team> ofSetting(String key, String value) {
        try {
            return Optional.of(of(key.substring(KEY.length()), new JsonFields(Json.object(value))));
        } catch (Json.InvalidJsonException | IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the reason why a client may not store this setting. A misspelt limit would otherwise have no effect. */
    public static Optional<String> refusalOfSetting(ConfigResource resource, String key, String value) {
        if (!resource.equals(ConfigResource.CLUSTER_DEFAULT)) {
            return Optional.of(key + " can be set only for all brokers.");
        }
        try {
            Map<String, Object> fields = Json.object(value);
            Team _ = of(key.substring(KEY.length()), new JsonFields(fields));
            return FIELDS.containsAll(fields.keySet())
                    ? Optional.empty()
                    : Optional.of(key + " may have only the fields " + String.join(", ", FIELDS) + ".");
        } catch (Json.InvalidJsonException notJson) {
            return Optional.of(key + " must be a JSON object, as 'ottla apply' writes it for a KafkaTeam.");
        } catch (IllegalArgumentException wrong) {
            return Optional.of("Invalid value for " + key + ": " + wrong.getMessage() + ".");
        }
    }

    /** Reads the form of {@link #toJson}. */
    public static Team of(JsonFields json) {
        return of(json.text("prefix"), json);
    }

    private static Team of(String prefix, JsonFields json) {
        return new Team(
                prefix,
                json.text(OWNER),
                count(json, MAX_PARTITIONS),
                json.has(MAX_BYTES) ? OptionalLong.of(json.number(MAX_BYTES)) : OptionalLong.empty(),
                count(json, MIN_REPLICAS));
    }

    private static OptionalInt count(JsonFields json, String name) {
        return json.has(name)
                ? OptionalInt.of(Math.clamp(json.number(name), 0, Integer.MAX_VALUE))
                : OptionalInt.empty();
    }

    public String key() {
        return KEY + prefix;
    }

    /** The value that is stored under the {@link #key}. */
    public String value() {
        return addTo(new JsonObject()).toString();
    }

    public JsonObject toJson() {
        return addTo(new JsonObject().put("prefix", prefix));
    }

    private JsonObject addTo(JsonObject json) {
        json.put(OWNER, owner);
        limits().forEach((name, limit) -> json.put(name, limit.longValue()));
        return json;
    }

    /** The limits that hold, by the names of their fields. */
    public Map<String, Long> limits() {
        Map<String, Long> limits = new LinkedHashMap<>();
        maxPartitions.ifPresent(limit -> limits.put(MAX_PARTITIONS, (long) limit));
        maxBytes.ifPresent(limit -> limits.put(MAX_BYTES, limit));
        minReplicas.ifPresent(limit -> limits.put(MIN_REPLICAS, (long) limit));
        return limits;
    }

    /** A team without limits. */
    public static Team owning(String prefix, String owner) {
        return new Team(prefix, owner, OptionalInt.empty(), OptionalLong.empty(), OptionalInt.empty());
    }
}
