package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * What the symbols of one run of a sequence mean in one cluster.
 *
 * <ul>
 *   <li>A step may keep a value of its response, such as the member id that {@code $member} then stands for. {@code
 *       $epoch+1} and {@code $epoch-1} are the neighbours of a kept number.
 *   <li>{@code $topic.id} is the id of the topic {@code $topic}.
 *   <li>Any other symbol is a name that only this run uses: in run 17, {@code $topic/8} becomes {@code topic-r17r/8}. In a
 *       field for a number it is -1, and in a field for an id it is an id that nothing has.
 *   <li>{@code $moment} is the number of milliseconds for which a request may wait, without counting as waiting.
 *   <li>{@code $long300} stands for 300 letters.
 * </ul>
 */
final class Symbols {
    static final String NO_ID = Uuid.ZERO_UUID.toString();

    private static final Pattern NAME = Pattern.compile("\\$([a-z][A-Za-z]*)(\\d*)");
    private static final Pattern NEIGHBOUR = Pattern.compile("(\\$\\w+)([+-]1)");
    private static final Pattern RUN = Pattern.compile("-r\\d+r");

    private final String suffix;
    private final Map<String, JsonNode> kept = new TreeMap<>();
    private final Map<String, String> topicIds = new HashMap<>();

    Symbols(long run, Map<String, JsonNode> ofCluster) {
        suffix = "-r" + run + "r";
        ofCluster.forEach(this::keep);
    }

    void keep(String name, JsonNode value) {
        kept.put("$" + name, value);
    }

    void keepTopicId(String topic, String id) {
        topicIds.put(topic, id);
    }

    Optional<JsonNode> kept(String symbol) {
        return Optional.ofNullable(kept.get(symbol));
    }

    String text(String written) {
        return NAME.matcher(written).replaceAll(symbol -> {
            if (symbol.group(1).equals("long")) {
                return "x".repeat(Integer.parseInt(symbol.group(2)));
            }
            JsonNode value = kept.get(symbol.group());
            return Matcher.quoteReplacement(
                    value != null ? value.asText() : symbol.group(1) + symbol.group(2) + suffix);
        });
    }

    long number(String written) {
        Matcher neighbour = NEIGHBOUR.matcher(written);
        if (neighbour.matches()) {
            return number(neighbour.group(1)) + Long.parseLong(neighbour.group(2));
        }
        return kept(written).map(JsonNode::asLong).orElse(-1L);
    }

    String id(String written) {
        if (!written.startsWith("$")) {
            return written;
        }
        String name = text(written.replace(".id", ""));
        return kept(written)
                .map(JsonNode::asText)
                .orElseGet(() -> topicIds.getOrDefault(name, new Uuid(1, name.hashCode()).toString()));
    }

    /** Turns a text of a response back into symbols, so that the responses of two clusters and two runs compare. */
    String written(String text) {
        for (Map.Entry<String, JsonNode> symbol : kept.entrySet()) {
            if (!text.isEmpty()
                    && symbol.getValue().isTextual()
                    && symbol.getValue().asText().equals(text)) {
                return symbol.getKey();
            }
        }
        // A response may repeat an odd value that was made from a random id, such as "$member/8".
        for (Map.Entry<String, JsonNode> symbol : kept.entrySet()) {
            String id = symbol.getValue().asText();
            if (id.length() == NO_ID.length() && text.contains(id)) {
                return written(text.replace(id, symbol.getKey()));
            }
        }
        for (Map.Entry<String, String> topic : topicIds.entrySet()) {
            if (topic.getValue().equals(text)) {
                return written(topic.getKey()) + ".id";
            }
        }
        return text.replaceAll("([a-z][A-Za-z]*\\d*)" + suffix, "\\$$1").replaceAll("x{200,}", "\\$long");
    }

    /** True for a name that an earlier run has left, such as that of a group which still has members. */
    boolean isOfOtherRun(String text) {
        return RUN.matcher(text).results().anyMatch(run -> !run.group().equals(suffix));
    }
}
