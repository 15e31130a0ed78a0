package io.ottla.broker.config;

import io.ottla.storage.dirs.MetaProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The log directory and the listener of a node whose settings name none. They are those of a start without settings,
 * since Kafka's would put the data into {@code /tmp}, and open the node to the network.
 */
public final class NodeDefaults {
    static final String FOLDER = "data";
    static final String LISTENER = "PLAINTEXT://localhost:9092";

    /** The first consumer of a single node's group starts at once. By default, it would wait 3 s for other consumers. */
    public static final Map<String, String> GROUPS_START_AT_ONCE =
            Map.of("group.initial.rebalance.delay.ms", "0", "group.streams.initial.rebalance.delay.ms", "0");

    private static final String KAFKAS_FOLDER = "/tmp/kafka-logs";

    private NodeDefaults() {}

    /** Adds the keys that are missing. */
    static void addTo(NodeKeys keys, boolean temporaryData) {
        Map<String, String> values = keys.values();
        if (!temporaryData && !values.containsKey("log.dirs") && !values.containsKey("log.dir")) {
            values.put("log.dir", folder(FOLDER, KAFKAS_FOLDER, keys.warnings()));
        }
        if (!values.containsKey("listeners") && staysOnLoopback(keys, OpenDoors.isInImage())) {
            values.put("listeners", LISTENER);
        }
    }

    /** Ottla's image stays open, since a published port does not lead to a container's loopback address. */
    static boolean staysOnLoopback(NodeKeys keys, boolean isInImage) {
        return !isInImage
                && !keys.nameControllers()
                && (!keys.has("advertised.listeners") || areLoopback(keys.get("advertised.listeners")));
    }

    /** True if these keys name no controllers, so that the node is the only one of its cluster. */
    public static boolean isAlone(Map<String, String> keys) {
        return !new NodeKeys(keys, Map.of(), Map.of(), List.of()).nameControllers();
    }

    /** True if each listener of a list has an address that only this machine can reach. */
    public static boolean areLoopback(String listeners) {
        Pattern loopback = Pattern.compile("(?i).+://(localhost|127(\\.\\d+){3}|\\[::1]):\\d+");
        return Stream.of(listeners.split(",", 0)).map(String::strip).allMatch(loopback.asMatchPredicate());
    }

    /**
     * Chooses Kafka's folder only if it has data, as it may from Kafka or from a release up to 1.4.0. Any user can
     * create that folder, and would then see the records.
     *
     * @throws SettingsException when it is unclear which folder is meant
     */
    static String folder(String own, String ofKafka, List<String> warnings) {
        if (!hasData(ofKafka)) {
            return own;
        }
        boolean isMine = isOwnedByThisUser(Path.of(ofKafka));
        if (isMine == hasData(own)) {
            throw new SettingsException("log.dirs is not set, and "
                    + (isMine
                            ? "both " + Path.of(own).toAbsolutePath() + " and " + ofKafka + " have data"
                            : ofKafka + " has another user's data")
                    + "; set log.dirs to the folder that this node is to use");
        }
        if (isMine) {
            warnings.add("log.dirs is not set, so the node uses the data in " + ofKafka
                    + ", which the system may delete; stop the node, move that folder, and set log.dirs");
        }
        return isMine ? ofKafka : own;
    }

    private static boolean hasData(String folder) {
        return Files.exists(Path.of(folder, MetaProperties.FILE_NAME));
    }

    /** A user without a name, as in many containers, is known only by the right to write. */
    private static boolean isOwnedByThisUser(Path folder) {
        String user = System.getProperty("user.name", "?");
        try {
            String owner = Files.getOwner(folder).getName();
            return owner.equals(user) || owner.endsWith("\\" + user) || (user.equals("?") && Files.isWritable(folder));
        } catch (IOException unknown) {
            return false;
        }
    }
}
