package io.ottla.broker.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.LogicalLine;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a configuration file. Each line may have one of these forms:
 *
 * <pre>
 *   log.dirs=/data                 as in Kafka's server.properties
 *   KAFKA_LOG_DIRS=/data           as for Kafka's container images
 *   export KAFKA_LOG_DIRS=/data    as saved by a shell
 *   log.dirs,/data                 as saved by a spreadsheet
 * </pre>
 *
 * <p>Each call of {@link #read} uses its own instance.
 */
public final class PropertiesFile {
    private static final Pattern SHELL_COMMAND = Pattern.compile("(?:export|set|declare -x)\\s+(?=[\\w.-]+\\s*=)");

    /** A row whose only cell is in quotes, such as {@code "listeners=A,B";;}. */
    private static final Pattern ONE_CELL = Pattern.compile("\"((?:[^\"]|\"\")*)\"[,;\\s]*");

    /** A row with the key in its first cell, and the value in the second cell. */
    private static final Pattern CELLS =
            Pattern.compile("(?:([\\w.-]+)\\s*[,;|]|\"([\\w.-]+)\"\\s*[,;|=:\\t])\\s*(.*)");

    private static final Pattern VARIABLE = Pattern.compile("([\\w.-]+)\\s*[=:]\\s*(.*)");

    /** In text from a web page, this part of a line may have non-breaking spaces and soft hyphens. */
    private static final Pattern BEFORE_VALUE = Pattern.compile("(?m)^[^=:\\r\\n]+");

    private static final Pattern NO_TEXT =
            Pattern.compile("[\\p{Cntrl}\\x{80}-\\x{9F}" + FileText.UNDECODABLE + "&&[^\\t\\f]]");

    private final Path file;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, String> variables = new LinkedHashMap<>();

    /** The place of each key or variable, for messages: {@code server.properties, line 3}. */
    private final Map<String, String> places = new LinkedHashMap<>();

    private final StrayLines strays = new StrayLines();

    private PropertiesFile(Path file) {
        this.file = file;
    }

    /** @throws SettingsException when the file cannot be read, or has a line without a clear meaning */
    public static GivenKeys read(Path file) {
        PropertiesFile keys = new PropertiesFile(file);
        byte[] bytes = bytes(file);
        String text = FileText.decodeVerbatim(bytes);
        List<LogicalLine> lines = LogicalLine.of(FileText.plain(text));
        if (isUnicode(text, lines)) {
            lines.forEach(keys::add);
            keys.checkLocations(asKafka(text));
        } else {
            // Kafka reads all files in this encoding.
            String latin = new String(bytes, ISO_8859_1);
            String withPlainKeys = BEFORE_VALUE
                    .matcher(latin)
                    .replaceAll(start -> Matcher.quoteReplacement(
                            start.group().replace('\u00A0', ' ').replace("\u00AD", "")));
            LogicalLine.of(withPlainKeys).forEach(keys::add);
            keys.checkLocations(trimmed(latin));
        }
        return keys.all();
    }

    /** A file with both encodings counts as Unicode, and so is refused. ISO 8859-1 would change its other lines. */
    private static boolean isUnicode(String text, List<LogicalLine> lines) {
        return text.startsWith("\uFEFF")
                || lines.stream().allMatch(line -> line.text().indexOf(FileText.UNDECODABLE) < 0)
                || lines.stream()
                        .flatMapToInt(line -> line.text().chars())
                        .anyMatch(letter -> letter > Byte.MAX_VALUE && letter != FileText.UNDECODABLE);
    }

    /** The keys that Kafka finds in a file. */
    static Map<String, String> readAsKafka(Path file) {
        return asKafka(FileText.decodeVerbatim(bytes(file)));
    }

    /** The keys that Kafka finds in a text that is saved in UTF-8. It takes each byte for a letter, and only trims. */
    static Map<String, String> asKafka(String text) {
        return trimmed(new String(text.getBytes(UTF_8), ISO_8859_1));
    }

    private static Map<String, String> trimmed(String text) {
        try {
            Map<String, String> keys = parsed(text);
            keys.replaceAll((key, value) -> value.trim());
            return keys;
        } catch (SettingsException kafkaWouldNotStart) {
            return Map.of();
        }
    }

    private void checkLocations(Map<String, String> ofKafka) {
        try {
            DataLocations.check(values, ofKafka);
        } catch (SettingsException e) {
            throw e.at(places);
        }
    }

    private static byte[] bytes(Path file) {
        if (Files.isDirectory(file)) {
            throw new SettingsException(
                    file + " is a folder; name the file in it, as in " + file.resolve("server.properties"));
        }
        try (InputStream in = Files.newInputStream(file)) {
            return FileText.bytes(in);
        } catch (NoSuchFileException e) {
            throw new SettingsException("there is no file " + file.toAbsolutePath() + "; check its name and folder");
        } catch (AccessDeniedException e) {
            throw new SettingsException(
                    "no permission to read " + file + "; let the user that starts the broker read the file");
        } catch (IOException e) {
            throw new SettingsException("cannot read " + file + ": " + e.getMessage());
        }
    }

    private void add(LogicalLine line) {
        String place = file + ", line " + line.number();
        try {
            add(line, place);
        } catch (SettingsException e) {
            throw e.at(place);
        }
    }

    private void add(LogicalLine line, String place) {
        if (NO_TEXT.matcher(line.text()).find()) {
            throw new SettingsException("this is not text in UTF-8; save the file in that encoding");
        }
        String plain = plain(line.text());
        Matcher variable = VARIABLE.matcher(plain);
        boolean isVariable = variable.matches() && KafkaVariables.has(variable.group(1));
        Map<String, String> pair = isVariable ? Map.of(variable.group(1), variable.group(2)) : parsed(plain);
        pair.forEach((name, text) -> {
            String key = isVariable ? name : keyOf(name);
            if (strays.isStray(plain, key, text)) {
                key = StrayLines.standIn(line.number());
                values.put(key, "");
            } else if (isVariable) {
                variables.put(key, text);
            } else {
                values.put(key, SettingValue.inLine(key, plain));
            }
            places.put(key, place);
        });
    }

    /** A known key may be written in any letter case. */
    private static String keyOf(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return UnknownKeys.isKnown(lowerCase) ? lowerCase : name;
    }

    /** Parses a line in the form of Java's properties files; empty for a comment. */
    static Map<String, String> parsed(String line) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(line));
        } catch (IOException | IllegalArgumentException e) {
            throw new SettingsException("\\u is not followed by four hexadecimal digits; write \\\\ for a backslash");
        }
        Map<String, String> parsed = new LinkedHashMap<>();
        properties.stringPropertyNames().forEach(name -> parsed.put(name, properties.getProperty(name)));
        return parsed;
    }

    /** Turns a line from a shell or a spreadsheet into a line of a properties file. */
    private static String plain(String line) {
        Matcher oneCell = ONE_CELL.matcher(line);
        String whole = oneCell.matches() ? oneCell.group(1).replace("\"\"", "\"") : line;
        Matcher command = SHELL_COMMAND.matcher(whole);
        String told = command.lookingAt() ? whole.substring(command.end()) : whole;
        Matcher cells = CELLS.matcher(told);
        if (!cells.matches()) {
            return told;
        }
        String key = cells.group(1) == null ? cells.group(2) : cells.group(1);
        return key + "=" + cells.group(3);
    }

    private GivenKeys all() {
        GivenKeys byVariables = KafkaVariables.read(variables);
        values.putAll(byVariables.values());
        byVariables.places().forEach((key, variable) -> places.put(key, places.get(variable)));
        return new GivenKeys(
                values,
                places,
                byVariables.newClusterId(),
                !variables.isEmpty(),
                byVariables.sources(),
                byVariables.ofBitnami());
    }
}
