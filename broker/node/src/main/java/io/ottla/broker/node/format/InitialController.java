package io.ottla.broker.node.format;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.SettingsException;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One of the first controllers of a new cluster. The option {@code --initial-controllers} lists them, each in the form
 * {@code id@host:port:directory}.
 *
 * @param directoryId the id that the node's folder for the metadata log gets
 */
public record InitialController(int nodeId, Endpoint address, Uuid directoryId) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,10})@(.+):([^:]+)");

    /** Kafka reserves the directory ids below this number. */
    private static final int RESERVED_IDS = 100;

    /**
     * Reads a list. As in Kafka, a comma may follow its last entry.
     *
     * @throws SettingsException when the text is no such list, or names a node or a folder twice
     */
    public static List<InitialController> parse(String text) {
        List<InitialController> controllers = new ArrayList<>();
        Set<Integer> nodes = new TreeSet<>();
        Set<Uuid> directories = new TreeSet<>();
        List<String> entries = Stream.of(text.split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
        if (entries.isEmpty()) {
            throw malformed(text);
        }
        for (String entry : entries) {
            InitialController controller = parseOne(entry);
            if (!nodes.add(controller.nodeId())) {
                throw new SettingsException("--initial-controllers names the node " + controller.nodeId() + " twice");
            }
            if (!directories.add(controller.directoryId())) {
                throw new SettingsException("--initial-controllers has the directory id " + controller.directoryId()
                        + " twice; each node needs its own");
            }
            controllers.add(controller);
        }
        return List.copyOf(controllers);
    }

    private static InitialController parseOne(String entry) {
        Matcher matcher = FORM.matcher(entry);
        Optional<Endpoint> address = matcher.matches() ? Endpoint.parse(matcher.group(2)) : Optional.empty();
        if (address.isEmpty()
                || address.get().host().isEmpty()
                || address.get().port() == 0
                || Long.parseLong(matcher.group(1)) > Integer.MAX_VALUE) {
            throw malformed(entry);
        }
        return new InitialController(Integer.parseInt(matcher.group(1)), address.get(), directoryId(matcher.group(3)));
    }

    private static SettingsException malformed(String entry) {
        return new SettingsException("--initial-controllers: \"" + entry + "\" is not ID@HOST:PORT:DIRECTORY-ID");
    }

    private static Uuid directoryId(String text) {
        try {
            Uuid id = Uuid.parse(text);
            if (id.mostSignificantBits() != 0
                    || id.leastSignificantBits() < 0
                    || id.leastSignificantBits() >= RESERVED_IDS) {
                return id;
            }
        } catch (IllegalArgumentException noId) {
            // Refused below, like a reserved id.
        }
        throw new SettingsException("--initial-controllers: \"" + text
                + "\" is not a directory id; 'ottla random-uuid' prints one for each node");
    }
}
