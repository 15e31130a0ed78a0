package io.ottla.compat.generated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a response into lines that must be equal for both clusters, such as {@code
 * .topics[$topic].partitions[0].error_code = 3}. An entry of an array goes by its names and indexes, since the order of
 * entries has no meaning. For the same reason, two equal entries count as one.
 */
final class ResponseLines {
    /** The wording of messages is no difference. The other fields depend on the moment, the disk or the port. */
    private static final Pattern IGNORED =
            Pattern.compile(".*error_message|status_detail|documentation|throttle_time_ms"
                    + "|port|.*_timestamp(_ms)?|transaction_start_time_ms|session_lifetime_ms|log_dir|total_bytes|usable_bytes"
                    + "|partition_size|log_end_offset|replica_directory_id|finalized_features_epoch");

    /** Each cluster draws these values at random. Only their presence is compared. */
    private static final Pattern RANDOM = Pattern.compile(
            "(ongoing_txn_)?producer_id|session_id|subscription_id|token_id|hmac|client_instance_id|log_append_time_ms");

    /** The brokers that a controller chooses for a new partition. */
    private static final Set<String> PLACEMENT =
            Set.of("leader_id", "replica_nodes", "isr_nodes", "replicas", "adding_replicas", "removing_replicas");

    /** The fields that tell the entries of an array apart. */
    private static final Pattern IDENTITY = Pattern.compile(
            "name|topic|topic_name|topic_id|key|user|feature|group_id|member_id"
                    + "|transactional_id|resource_(type|name)|entity_(type|name)|index|partition(_index|_id)?|api_key|node_id|broker_id");

    private static final Pattern GENERATED_ID =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|^[\\w-]{21}[AQgw]$");

    /** The time at which a broker has appended a record, rather than a time that a step has chosen. */
    private static final long RECENT_MS_MIN = 1_700_000_000_000L;

    private static final long RECENT_MS_MAX = 4_000_000_000_000L;

    private final Symbols symbols;
    private final boolean comparesPlacement;

    ResponseLines(Symbols symbols, boolean comparesPlacement) {
        this.symbols = symbols;
        this.comparesPlacement = comparesPlacement;
    }

    List<String> of(JsonNode response) {
        List<String> lines = new ArrayList<>();
        add("", "", response, lines);
        return lines;
    }

    private void add(String path, String field, JsonNode value, List<String> lines) {
        if (value.isObject()) {
            addStruct(path, value, lines);
        } else if (value.isArray() && value.path(0).isObject()) {
            addEntries(path, value, lines);
        } else if (value.isArray()) {
            lines.add(path + " = " + list(field, value));
        } else {
            lines.add(path + " = " + scalar(field, value));
        }
    }

    /** Beside an error, the other fields only have fillers, which no client reads. */
    private void addStruct(String path, JsonNode struct, List<String> lines) {
        boolean hasFailed = struct.path("error_code").asInt() != 0;
        struct.forEachEntry((field, value) -> {
            boolean isFiller = hasFailed && !field.endsWith("error_code") && !field.equals("record_errors");
            if (!isFiller && !IGNORED.matcher(field).matches()) {
                add(path + "." + field, field, value, lines);
            }
        });
    }

    private void addEntries(String path, JsonNode entries, List<String> lines) {
        Set<List<String>> distinct = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));
        for (int index = 0; index < entries.size(); index++) {
            JsonNode entry = entries.get(index);
            if (entry.valueStream().noneMatch(value -> value.isTextual() && symbols.isOfOtherRun(value.asText()))) {
                List<String> ofEntry = new ArrayList<>();
                // The results for ACLs have no names. Their order is that of the request.
                boolean isPositional = path.equals(".filter_results")
                        || entry.propertyStream()
                                .allMatch(field -> field.getKey().startsWith("error_"));
                addStruct(path + "[" + (isPositional ? String.valueOf(index) : identity(entry)) + "]", entry, ofEntry);
                distinct.add(ofEntry);
            }
        }
        // If a request repeats a topic, the response may have its partitions in one entry or in several.
        Stream<String> ofEntries = distinct.stream().flatMap(List::stream);
        (path.equals(".topics") ? ofEntries.distinct() : ofEntries).forEach(lines::add);
        if (distinct.isEmpty()) {
            lines.add(path + " = []");
        }
    }

    private String identity(JsonNode entry) {
        return entry.propertyStream()
                .filter(field -> IDENTITY.matcher(field.getKey()).matches())
                .map(field -> scalar(field.getKey(), field.getValue()))
                .filter(text -> !text.equals("no id"))
                .collect(Collectors.joining(" "));
    }

    private String list(String field, JsonNode values) {
        List<String> texts =
                values.valueStream().map(value -> scalar(field, value)).toList();
        boolean isOrdered = field.equals("replica_nodes") || field.equals("replicas");
        return (isOrdered ? texts : texts.stream().sorted().toList()).toString();
    }

    private String scalar(String field, JsonNode value) {
        if (value.isNull()) {
            return "null";
        }
        if (RANDOM.matcher(field).matches()) {
            return Set.of("", "-1", Symbols.NO_ID).contains(value.asText())
                            || (field.equals("session_id") && value.asInt() == 0)
                    ? "none"
                    : "some";
        }
        if (value.isNumber()) {
            // Clients cannot reach a controller, so a broker names any broker as the controller.
            boolean isAnyBroker = field.equals("controller_id") && Layout.DEDICATED.brokerIds.contains(value.asInt());
            if (isAnyBroker || (!comparesPlacement && PLACEMENT.contains(field) && value.asInt() >= 0)) {
                return "a broker";
            }
            boolean isRecent =
                    field.equals("timestamp") && value.asLong() > RECENT_MS_MIN && value.asLong() < RECENT_MS_MAX;
            return isRecent ? "now" : value.asText();
        }
        String text = value instanceof BinaryNode bytes ? new String(bytes.binaryValue(), ISO_8859_1) : value.asText();
        return text.equals(Symbols.NO_ID)
                ? "no id"
                : GENERATED_ID
                        .matcher(symbols.written(text))
                        .replaceAll("an id")
                        .replaceAll("127\\.0\\.0\\.1:\\d+", "an address")
                        .replaceAll("[^ -~]", "?");
    }
}
