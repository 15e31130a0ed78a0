package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.jaas.JaasText;
import io.ottla.broker.security.jaas.JaasText.InvalidJaasException;
import io.ottla.broker.security.jaas.LoginModule;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The login modules of a listener or a command, from the file that {@code -Djava.security.auth.login.config} names. A
 * listener has the section {@code <listener>.KafkaServer}, and a command has {@code KafkaClient}. If this section is
 * missing or empty, {@code KafkaServer} counts. Without a file or section, there are no modules.
 *
 * <p>As in Java, {@code ${name}} in a value stands for the system property {@code name}, and {@code ${/}} for a slash.
 *
 * @param path the file, for messages
 * @param gap a clause for error messages that names the missing section; empty if the section was found
 */
record LoginFile(String path, List<LoginModule> modules, String gap) {
    static final String CLIENT_SECTION = "KafkaClient";

    private static final String PROPERTY = "java.security.auth.login.config";
    private static final String SECTION = "KafkaServer";

    /** Does not match {@code ${{name}}}, which Java leaves as it is. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^{}]+)}");

    static String sectionOf(String listener) {
        return listener.toLowerCase(Locale.ROOT) + "." + SECTION;
    }

    static LoginFile ofThisProcess(String ownSection) {
        String property = System.getProperty(PROPERTY, "");
        return property.isBlank() ? new LoginFile("", List.of(), "") : read(property, ownSection);
    }

    static LoginFile read(String property, String ownSection) {
        // Java also accepts -Djava.security.auth.login.config==FILE. The second equals sign is then part of the value.
        String path = property.startsWith("=") ? property.substring(1) : property;
        try {
            Map<String, List<LoginModule>> sections =
                    JaasText.file(FileText.readVerbatim(locate(expanded(path, path))), ownSection, SECTION);
            List<LoginModule> found = sections.getOrDefault(ownSection, List.of());
            if (found.isEmpty()) {
                found = sections.getOrDefault(SECTION, List.of());
            }
            return new LoginFile(
                    path,
                    found.stream().map(module -> withoutVariables(module, path)).toList(),
                    found.isEmpty()
                            ? ", because the login file " + path + " has no section " + SECTION + " or " + ownSection
                                    + " with a login module"
                            : "");
        } catch (NoSuchFileException e) {
            throw new WrongKeyException(
                    "",
                    "the login file of -D" + PROPERTY + " is missing: "
                            + Path.of(e.getFile()).toAbsolutePath());
        } catch (IOException | IllegalArgumentException e) {
            String reason = e instanceof NotTextException notText ? notText.getReason() : e.toString();
            throw new WrongKeyException(
                    "", "the login file " + path + " of -D" + PROPERTY + " cannot be read: " + reason);
        } catch (InvalidJaasException e) {
            throw new WrongKeyException(
                    "", "the login file " + path + " of -D" + PROPERTY + " is wrong: " + e.getMessage());
        }
    }

    /** Finds a file by its path or its {@code file:} address. As in Java, an address need not be percent-encoded. */
    private static Path locate(String place) {
        String path = place.replaceFirst("(?i)^file:(//localhost(?=/))?", "");
        return path.equals(place) || Files.exists(Path.of(path))
                ? Path.of(path)
                : Path.of(URLDecoder.decode(path.replace("+", "%2B"), UTF_8));
    }

    private static LoginModule withoutVariables(LoginModule module, String path) {
        Map<String, String> options = new LinkedHashMap<>();
        module.options().forEach((key, value) -> options.put(key, expanded(value, path)));
        return new LoginModule(module.className(), options);
    }

    private static String expanded(String text, String path) {
        return VARIABLE.matcher(text)
                .replaceAll(variable -> Matcher.quoteReplacement(systemProperty(variable.group(1), path)));
    }

    private static String systemProperty(String name, String path) {
        String value = name.equals("/") ? File.separator : System.getProperty(name);
        if (value == null) {
            throw new WrongKeyException(
                    "",
                    "the login file " + path + " of -D" + PROPERTY + " has the variable ${" + name
                            + "}, but there is no such system property; set it by OTTLA_OPTS=-D" + name + "=...");
        }
        return value;
    }
}
