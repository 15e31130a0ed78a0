package io.ottla.broker.refusal;

import io.ottla.broker.text.LogText;
import io.ottla.controller.access.ResourceKind;
import java.util.Locale;
import java.util.Optional;

/**
 * The facts about one refusal, apart from its client.
 *
 * @param resource the topic, group or other resource that the request names
 * @param detail the broker's own words, such as "the request has 2000072 bytes". For {@link
 *     Cause#ACL_MISSING} and {@link Cause#ACL_DENIES}, it begins with the operation if that is known. It may be empty
 */
public record Refusal(Cause cause, Optional<Resource> resource, String detail) {
    public Refusal {
        detail = LogText.printable(detail);
    }

    public Refusal(Cause cause, String detail) {
        this(cause, Optional.empty(), detail);
    }

    /**
     * @param mayBeSecret true if the client may not know the name. For example, the client has given only a topic's id,
     *     or has asked for a group that reads the topic
     */
    public record Resource(ResourceKind kind, String name, boolean mayBeSecret) {
        public Resource {
            name = LogText.printable(name);
        }

        public Resource(ResourceKind kind, String name) {
            this(kind, name, false);
        }

        /** For example, {@code topic "orders"}. */
        public String describe() {
            return kind == ResourceKind.CLUSTER
                    ? "the cluster"
                    : kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + Client.quoted(name);
        }
    }
}
