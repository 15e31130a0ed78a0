package io.ottla.broker.security.audit;

import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One change, as a JSON object in ASCII. So no text of a user can end the line or add a field. For one thread at a time. */
public final class AuditLine {
    /** A child of the logger for refusals: it has the same file, and a level of its own. */
    public static final String LOGGER = "kafka.authorizer.logger.changes";

    /** Longer texts are cut. Each of a request's many lines may repeat them. */
    static final int CHARS_MAX = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private final JsonObject fields = new JsonObject();
    private boolean isRoutine;

    AuditLine() {}

    /** @param text may be null */
    public AuditLine with(String name, String text) {
        fields.put(name, cut(text));
        return this;
    }

    public AuditLine with(String name, long number) {
        fields.put(name, number);
        return this;
    }

    AuditLine with(String name, List<Integer> numbers) {
        fields.putNumbers(name, numbers);
        return this;
    }

    AuditLine with(String name, JsonObject object) {
        fields.put(name, object);
        return this;
    }

    /** Marks a change that may or may not take effect. */
    public AuditLine unconfirmed() {
        fields.put("unconfirmed", true);
        return this;
    }

    /** Marks a change that only the level DEBUG shows. */
    AuditLine routine() {
        isRoutine = true;
        return this;
    }

    static String cut(String text) {
        return text == null || text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "...";
    }

    public void write() {
        if (isRoutine) {
            LOG.debug("{}", fields);
        } else {
            LOG.info("{}", fields);
        }
    }
}
