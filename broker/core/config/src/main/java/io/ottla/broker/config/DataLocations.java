package io.ottla.broker.config;

import io.ottla.storage.dirs.MetaProperties;
import java.io.File;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stops a start that would look for its data in the wrong place.
 *
 * <p>Kafka reads some values otherwise than Ottla: it keeps quotes and a final comma, and takes each byte for a letter.
 * For example, it reads {@code "/büro"} as {@code "/bÃ¼ro"}, with the quotes. Kafka has stored data under such names,
 * and so has Ottla up to release 1.4.0. A start under Ottla's reading would find an empty place, and lose those records.
 */
final class DataLocations {
    private static final List<String> KEYS =
            List.of("log.dirs", "log.dir", "metadata.log.dir", ObjectStoreKeys.ROOT, ObjectStoreKeys.PREFIX);

    private DataLocations() {}

    /** True for a key whose value names a place of data. */
    static boolean isKey(String key) {
        return KEYS.contains(key);
    }

    /**
     * Refuses a location if Kafka's reading of it may lead to data. For a directory, a look at the disk tells. A key
     * prefix is refused whenever the readings differ, since the store may be down, or not mounted yet.
     *
     * @param values the values as Ottla reads them
     * @param ofKafka the values that Kafka reads from the same text
     * @throws SettingsException with a line for each of the two places that both programs read alike
     */
    static void check(Map<String, String> values, Map<String, String> ofKafka) {
        for (String key : KEYS) {
            String value = values.get(key);
            String valueOfKafka = ofKafka.get(key);
            if (value == null || valueOfKafka == null || value.equals(valueOfKafka)) {
                continue;
            }
            if (key.equals(ObjectStoreKeys.PREFIX)) {
                throw SettingsException.about(
                        key,
                        "Kafka reads another value for " + key + " than Ottla, and the store may have objects under"
                                + " either. Look at the keys in the store. If they begin with "
                                + Secrets.hiddenIn(valueOfKafka) + ", write " + line(key, valueOfKafka)
                                + " in place of this setting. Otherwise write " + line(key, value));
            }
            List<File> own = directories(key, value);
            for (File directory : directories(key, valueOfKafka)) {
                if (!own.contains(directory) && hasData(key, directory)) {
                    throw SettingsException.about(
                            key,
                            "Kafka reads another value for " + key + " than Ottla, and there is data in "
                                    + directory.getAbsolutePath() + ". To use that data, write "
                                    + line(key, valueOfKafka) + " in place of this setting. Otherwise write "
                                    + line(key, value));
                }
            }
        }
    }

    /** Unlike a path, a {@link File} takes a name that the system cannot encode. */
    private static List<File> directories(String key, String value) {
        return (key.startsWith("log.dir") ? Stream.of(value.split(",")) : Stream.of(value))
                .filter(name -> !name.isBlank())
                .map(name -> new File(name.trim()))
                .toList();
    }

    private static boolean hasData(String key, File directory) {
        if (key.equals(ObjectStoreKeys.ROOT)) {
            String[] names = directory.list();
            return names != null && names.length > 0;
        }
        return new File(directory, MetaProperties.FILE_NAME).exists();
    }

    /** The line that gives a key this value in both Kafka and Ottla. */
    private static String line(String key, String value) {
        StringBuilder line = new StringBuilder(key).append('=');
        for (int i = 0; i < value.length(); i++) {
            char letter = value.charAt(i);
            if (letter < ' ' || letter > '~') {
                line.append("\\u").append(HexFormat.of().toHexDigits(letter));
            } else {
                String special = i == value.length() - 1 ? "\\\"',;" : "\\\"'";
                line.append(special.indexOf(letter) < 0 ? "" : "\\").append(letter);
            }
        }
        return Secrets.hiddenIn(line.toString());
    }
}
