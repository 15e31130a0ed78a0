package io.ottla.broker.config;

import io.ottla.storage.dirs.MetaProperties;
import java.io.File;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the keys that name a place of data. {@link Spelling} may give such a value another reading than Kafka does, and
 * data may lie under either. So the data decides: here for folders, and in {@link KeyPrefix} for the store.
 *
 * <p>A backslash before the last quote or separator of a value says that Kafka's reading is meant.
 */
final class StoredNames {
    private static final List<String> KEYS =
            List.of("log.dirs", "log.dir", "metadata.log.dir", TierKeys.ROOT, TierKeys.PREFIX);

    private StoredNames() {}

    static boolean has(String key) {
        return KEYS.contains(key);
    }

    /**
     * Adds the value of such a key to {@code values}.
     *
     * @param line the key's line, in the form of a properties file
     * @param ofKafka the value that Kafka reads; empty if it does not find the key
     * @throws SettingsException when the value is unclear, or both readings have data
     */
    static void put(Map<String, String> values, String key, String line, Optional<String> ofKafka) {
        String text = PropertiesFile.parsed(line).values().iterator().next();
        boolean isPrefix = key.equals(TierKeys.PREFIX);
        String cleaned;
        if (line.strip().matches("(?s).*\\\\[\"',;]")) {
            cleaned = Spelling.oneLine(key, ofKafka.orElse(text.strip()));
        } else {
            cleaned = isPrefix ? Spelling.oneLine(key, Spelling.cleaned(text)) : Spelling.plain(key, text);
        }
        String literal = ofKafka.orElse(cleaned);
        if (!isPrefix) {
            values.put(key, literal.equals(cleaned) ? cleaned : withData(key, literal, cleaned));
            return;
        }
        values.put(key, literal);
        values.remove(TierKeys.CLEANED_PREFIX);
        if (!literal.equals(cleaned)) {
            values.put(TierKeys.CLEANED_PREFIX, cleaned);
        }
    }

    private static String withData(String key, String literal, String cleaned) {
        if (!hasOwnData(key, literal, cleaned)) {
            return cleaned;
        }
        if (hasOwnData(key, cleaned, literal)) {
            throw SettingsException.about(
                    key, "two readings of " + key + " lead to data; " + choice(key, literal, cleaned));
        }
        return literal;
    }

    /** True if a folder that only this reading names has data. */
    private static boolean hasOwnData(String key, String reading, String other) {
        return folders(key, reading)
                .filter(folder -> folders(key, other).noneMatch(folder::equals))
                .anyMatch(folder -> key.equals(TierKeys.ROOT)
                        ? Optional.ofNullable(folder.list())
                                .filter(names -> names.length > 0)
                                .isPresent()
                        : new File(folder, MetaProperties.FILE_NAME).exists());
    }

    /** Unlike a path, a {@link File} takes a name that the system cannot encode. */
    private static Stream<File> folders(String key, String value) {
        return (key.startsWith("log.dir") ? Stream.of(value.split(",", -1)) : Stream.of(value))
                .filter(name -> !name.isBlank())
                .map(name -> new File(name.trim()));
    }

    /** Advice that names the clear spellings of both readings. */
    static String choice(String key, String literal, String cleaned) {
        return "write " + line(key, literal) + " for Kafka's reading, or " + line(key, cleaned) + " for the other";
    }

    /** The line that gives a key this value in both Kafka and Ottla. */
    static String line(String key, String value) {
        StringBuilder line = new StringBuilder(key).append('=');
        for (int i = 0; i < value.length(); i++) {
            char letter = value.charAt(i);
            if (letter < ' ' || letter > '~') {
                line.append(String.format(Locale.ROOT, "\\u%04x", (int) letter));
            } else {
                String special = i == value.length() - 1 ? "\\\"',;" : "\\\"'";
                line.append(special.indexOf(letter) < 0 ? "" : "\\").append(letter);
            }
        }
        return Secrets.hiddenIn(line.toString());
    }
}
