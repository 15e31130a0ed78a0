package io.ottla.broker.config;

import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The origin of a value that is kept outside the node's settings. Keys, certificates and their passwords are read from
 * there again while the node runs.
 *
 * @param text the value as the settings have it, such as {@code ${d:certs:tls.key}}; empty if they only name a file
 * @param reader reads the present value, and so waits for the disk. It throws a {@link SettingsException} if it fails
 */
public record ValueSource(Optional<String> text, Supplier<String> reader) {

    /**
     * The text of a file, without the blanks and line ends around it.
     *
     * @param variable the environment variable that leads to the file
     * @param expected what the variable must name, for messages
     */
    static ValueSource ofFile(Path file, String variable, String expected) {
        return new ValueSource(Optional.empty(), () -> {
            try {
                return FileText.read(file).strip();
            } catch (NotTextException e) {
                throw new SettingsException("cannot read " + e.getMessage()).at(variable);
            } catch (IOException e) {
                // The variable may hold a password by mistake, so the message repeats no part of it.
                throw new SettingsException("this variable must name " + expected + ", but that file cannot be read: "
                                + e.getClass().getSimpleName())
                        .at(variable);
            }
        });
    }

    /** The file that a variable such as {@code KAFKA_SSL_KEY_PASSWORD_FILE} names. */
    static ValueSource ofFileVariable(String variable, String path) {
        return ofFile(Path.of(SettingValue.plain(variable, path)), variable, "a file that holds the value");
    }

    /** The sources of all values that have variables of config providers, by key. Plug-ins are asked only once. */
    static Map<String, ValueSource> ofProviders(Map<String, String> given, Map<String, String> environment) {
        Map<String, ValueSource> sources = new LinkedHashMap<>();
        given.forEach((key, text) -> {
            if (text.contains("${") && !ConfigProviders.needsPlugin(text, given)) {
                Map<String, String> needed = new LinkedHashMap<>(given);
                needed.keySet().removeIf(other -> !other.equals(key) && !other.startsWith(ConfigProviders.KEY));
                sources.put(
                        key,
                        new ValueSource(
                                Optional.of(text),
                                () -> SettingsReader.withoutVariables(needed, environment, values -> values.get(key))));
            }
        });
        return sources;
    }

    String read() {
        return reader.get();
    }

    /** Leaves out the text, which may be part of a password. */
    @Override
    public String toString() {
        return "[hidden]";
    }
}
