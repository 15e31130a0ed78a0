package io.ottla.broker.cli.move;

import io.ottla.broker.security.hardening.HardeningProperty;
import io.ottla.broker.text.LogText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges the system properties of Kafka's process, and those that this check has got in place of Ottla's node. No
 * finding shows a value, since it may be a password.
 *
 * @param ofKafka the {@code -D} options of Kafka's process; empty if the process was not found
 * @param ofCheck the system properties of this JVM
 */
public record JvmCheck(Optional<Map<String, String>> ofKafka, Map<String, String> ofCheck) {
    private static final String SUBJECT = "the JVM";
    private static final String KAFKAS_MAIN_CLASS = "kafka.Kafka";

    /** Kafka's scripts set these for logging and JMX, for which Ottla has its own settings. */
    private static final Pattern OF_STOCK_SCRIPTS = Pattern.compile(
            "java\\.awt\\.headless|java\\.security\\.manager|kafka\\.logs\\.dir|log4j.*|com\\.sun\\.management\\..*|java\\.rmi\\..*");

    /** Only Kafka's own classes would read these. */
    private static final Pattern OF_KAFKAS_CLASSES = Pattern.compile("(org\\.apache\\.kafka|kafka|zookeeper)\\..*");

    /** Looks for the process of Kafka that was started with this file. Only Linux shows whole command lines. */
    public static JvmCheck of(Path serverProperties) {
        Map<String, String> own = new TreeMap<>();
        System.getProperties().stringPropertyNames().forEach(name -> own.put(name, System.getProperty(name)));
        Optional<List<String>> options = ProcessHandle.allProcesses()
                .flatMap(process ->
                        optionsOfKafka(Path.of("/proc", Long.toString(process.pid())), serverProperties).stream())
                .findFirst();
        return new JvmCheck(options.map(JvmCheck::propertiesIn), own);
    }

    private static Map<String, String> propertiesIn(List<String> options) {
        Map<String, String> properties = new TreeMap<>();
        options.stream()
                .filter(option -> option.startsWith("-D"))
                .map(option -> option.substring(2).split("=", 2))
                .forEach(parts -> properties.put(parts[0], parts.length == 2 ? parts[1] : ""));
        return properties;
    }

    /** Returns the words before the main class. Empty unless the process is Kafka with this file. */
    private static Optional<List<String>> optionsOfKafka(Path process, Path serverProperties) {
        try {
            byte[] commandLine = Files.readAllBytes(process.resolve("cmdline"));
            List<String> words = List.of(new String(commandLine, Charset.defaultCharset()).split("\0"));
            int main = words.indexOf(KAFKAS_MAIN_CLASS);
            boolean isOfFile = main >= 0
                    && main + 1 < words.size()
                    && Files.isSameFile(process.resolve("cwd").resolve(words.get(main + 1)), serverProperties);
            return isOfFile ? Optional.of(words.subList(0, main)) : Optional.empty();
        } catch (IOException | InvalidPathException endedOrHidden) {
            return Optional.empty();
        }
    }

    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (ofKafka.isEmpty()) {
            findings.add(Finding.note(
                    SUBJECT, "found no process of Kafka with this file, so its -D options are not checked"));
        }
        Map<String, String> running = ofKafka.orElse(Map.of());
        TreeSet<String> names = new TreeSet<>(running.keySet());
        names.addAll(ofCheck.keySet());
        names.removeIf(OF_STOCK_SCRIPTS.asMatchPredicate());
        for (String name : names) {
            String option = "-D" + LogText.printable(name);
            if (OF_KAFKAS_CLASSES.matcher(name).matches() && !isHardening(name)) {
                findings.add(Finding.obstacle(
                        SUBJECT, "Ottla would ignore " + option, "Remove it, once nothing relies on it."));
            } else if (running.containsKey(name) && !running.get(name).equals(ofCheck.get(name))) {
                findings.add(Finding.obstacle(
                        SUBJECT,
                        "Kafka runs with " + option + ", which this check lacks, or has with another value",
                        "Put it into OTTLA_OPTS, for the check and for the node."));
            }
        }
        return findings;
    }

    private static boolean isHardening(String name) {
        return Stream.of(HardeningProperty.values())
                .anyMatch(property -> property.propertyName().equals(name));
    }
}
