package io.ottla.broker.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a configuration file. {@link Properties#load} gets one setting at a time, so that messages can name its line.
 * Each line may have one of these forms:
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

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\f]]");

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
        String text;
        try {
            text = FileText.textOf(bytes(file));
        } catch (NotTextException e) {
            throw new SettingsException("cannot read " + file + ": " + e.getReason());
        }
        PropertiesFile keys = new PropertiesFile(file);
        keys.addLines(FileText.plain(text).lines().map(String::strip).iterator());
        try {
            DataLocations.check(keys.values, asKafka(text));
        } catch (SettingsException e) {
            throw e.at(keys.places);
        }
        return keys.all();
    }

    /** The keys that Kafka finds in a file. */
    static Map<String, String> readAsKafka(Path file) {
        return asKafka(bytes(file));
    }

    /** The keys that Kafka finds in a text that is saved in UTF-8. */
    static Map<String, String> asKafka(String text) {
        return asKafka(text.getBytes(UTF_8));
    }

    /** Kafka takes each byte for a letter, and only trims the values. */
    private static Map<String, String> asKafka(byte[] bytes) {
        Properties properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(bytes));
        } catch (IOException | IllegalArgumentException kafkaWouldNotStart) {
            return Map.of();
        }
        Map<String, String> keys = toMap(properties);
        keys.replaceAll((_, value) -> value.trim());
        return keys;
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

    /** A backslash at the end of a line continues the setting in the next line. */
    private void addLines(Iterator<String> lines) {
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                continue;
            }
            int firstNumber = number;
            StringBuilder setting = new StringBuilder(line);
            for (; isContinued(setting); number++) {
                setting.deleteCharAt(setting.length() - 1).append(lines.hasNext() ? lines.next() : "");
            }
            try {
                add(setting.toString(), firstNumber);
            } catch (SettingsException e) {
                throw e.at(placeOf(firstNumber));
            }
        }
    }

    /** True if the line ends in an odd number of backslashes. Each pair stands for one backslash in the value. */
    private static boolean isContinued(CharSequence line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private String placeOf(int lineNumber) {
        return file + ", line " + lineNumber;
    }

    private void add(String line, int lineNumber) {
        if (CONTROL.matcher(line).find()) {
            throw new SettingsException("this line has a control character; remove it");
        }
        String plain = plain(line);
        Matcher variable = VARIABLE.matcher(plain);
        boolean isVariable = variable.matches() && KafkaVariables.has(variable.group(1));
        Map<String, String> pair = isVariable ? Map.of(variable.group(1), variable.group(2)) : parsed(plain);
        pair.forEach((name, text) -> {
            String key = isVariable ? name : keyOf(name);
            if (strays.isStray(plain, key, text)) {
                key = StrayLines.standIn(lineNumber);
                values.put(key, "");
            } else if (isVariable) {
                variables.put(key, text);
            } else {
                values.put(key, SettingValue.inLine(key, plain));
            }
            places.put(key, placeOf(lineNumber));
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
        return toMap(properties);
    }

    private static Map<String, String> toMap(Properties properties) {
        Map<String, String> keys = new LinkedHashMap<>();
        properties.stringPropertyNames().forEach(name -> keys.put(name, properties.getProperty(name)));
        return keys;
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
