package io.ottla.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks the keys of a fallback file that a node does not use. As in Kafka's container images, the first key from another
 * source turns most of that file off. That suits the file of an image, but not an operator's own file.
 */
public final class DroppedKeys {
    private static final String LISTENERS = "listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";

    /** The lines by which an image describes its single node. */
    private static final String OF_IMAGE = "(node\\.id|.*\\.replication\\.factor|.*\\.min\\.isr)=1"
            + "|(listeners|advertised\\.listeners|listener\\.security\\.protocol\\.map)=.*";

    private final GivenKeys dropped;
    private final NodeConfig settings;
    private final Map<String, String> used;
    private final ListenerReader listeners;

    /** @param dropped the keys of the file that neither apply nor are set by another source */
    public DroppedKeys(GivenKeys dropped, NodeConfig settings) {
        this.dropped = dropped;
        this.settings = settings;
        this.used = settings.configs().given();
        this.listeners = new ListenerReader(settings.configs().values(), used);
    }

    /**
     * Returns the keys that deserve a warning.
     *
     * @throws SettingsException if the node would let in more clients, or give them more rights, than the file says
     */
    public List<String> check() {
        List<String> missed = new ArrayList<>();
        dropped.values().forEach((key, value) -> {
            if (value.isBlank() || !UnknownKeys.isKnown(key)) {
                return;
            }
            if (restrictsAccess(key, value)) {
                throw SettingsException.about(
                                key,
                                key + " would be ignored, which could leave this node less protected than you want. The"
                                        + " file of --environment is only a fallback once a variable or --config sets a"
                                        + " key; give the file to --config too (in a container, to OTTLA_CONFIG)")
                        .at(dropped.places());
            }
            if (!used.containsKey(key) && !(key + "=" + value).matches(OF_IMAGE)) {
                missed.add(key);
            }
        });
        return missed;
    }

    private boolean restrictsAccess(String key, String value) {
        if (key.equals(LISTENERS)) {
            // In place of the file's listeners, the node has some on all interfaces.
            return settings.network().listeners().stream()
                    .anyMatch(own ->
                            !hasEntry(value, "(PLAINTEXT|" + Pattern.quote(own.name()) + ")://(0.0.0.0|\\[::])?:.*"));
        }
        if (key.equals(PROTOCOLS)) {
            return listeners.inUse().entrySet().stream()
                    .anyMatch(own -> hasEntry(
                            value,
                            Pattern.quote(own.getKey()) + "\\s*:\\s*(?!(PLAINTEXT|" + own.getValue() + ")$)\\w+"));
        }
        NodeKeys keys = new NodeKeys(used, Map.of(), Map.of(), List.of());
        return !used.containsKey(key) && new ProtectingKeys(keys, listeners).restrictsAccess(key);
    }

    private static boolean hasEntry(String list, String pattern) {
        return Pattern.compile("\\s*,\\s*")
                .splitAsStream(list.strip())
                .anyMatch(entry -> entry.matches("(?i)" + pattern));
    }
}
