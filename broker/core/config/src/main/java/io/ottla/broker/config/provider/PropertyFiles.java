package io.ottla.broker.config.provider;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Kafka's FileConfigProvider: {@code ${file:/path:key}} is the value of a key in a properties file. The caller puts the
 * provider's name before error messages. For example, "file finds no key x in /path".
 */
record PropertyFiles(AllowedPaths paths) implements ConfigProvider {

    @Override
    public String value(String path, String key) throws NoValueException {
        if (path.isEmpty()) {
            throw new NoValueException("needs a file and a key in it, as in ${file:/run/secrets/kafka:password}");
        }
        Path file = paths.find(path);
        if (Files.isDirectory(file)) {
            throw new NoValueException("reads files, and " + path + " is a folder");
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(AllowedPaths.text(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new NoValueException("finds a \\u without four hexadecimal digits in " + path);
        }
        String value = properties.getProperty(key);
        if (value == null) {
            throw new NoValueException("finds no key " + key + " in " + path);
        }
        return value;
    }
}
