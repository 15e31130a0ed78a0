package io.ottla.broker.testing.http;

import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.call.WrongArgumentException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** The values of a request: the fields of its body, and the variable parts of its path. Null counts as absent. */
record Fields(Map<String, Object> values) {

    boolean has(String name) {
        return values.get(name) != null;
    }

    String text(String name) {
        if (values.get(name) instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw wrong(name, "a text that is not empty");
    }

    int number(String name) {
        if (values.get(name) instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
            return number.intValue();
        }
        throw wrong(name, "a whole number without quotes or a sign, up to " + Integer.MAX_VALUE);
    }

    /** Finds a constant by its name. Case and underscores do not count: {@code OffsetCommit} is {@code OFFSET_COMMIT}. */
    <E extends Enum<E>> E constant(String name, E[] constants, String example) {
        String wanted = values.get(name) instanceof String text ? text.replace("_", "") : "";
        return Stream.of(constants)
                .filter(constant -> constant.name().replace("_", "").equalsIgnoreCase(wanted))
                .findAny()
                .orElseThrow(() -> wrong(name, "a name from Kafka's protocol, such as " + example));
    }

    Duration timeout() {
        return has("timeoutMs") ? Duration.ofMillis(number("timeoutMs")) : Patience.USUAL;
    }

    WrongArgumentException wrong(String name, String allowed) {
        return new WrongArgumentException(name, (has(name) ? "is wrong" : "is missing") + "; give " + allowed);
    }
}
