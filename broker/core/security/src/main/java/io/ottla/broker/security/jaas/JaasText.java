package io.ottla.broker.security.jaas;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads JAAS configurations, in the two forms that Kafka takes. No exception quotes the text, since it holds passwords.
 *
 * <pre>
 *   sasl.jaas.config   a.b.PlainLoginModule required username="a" password="b" user_a="b";
 *   login file         KafkaServer { a.b.PlainLoginModule required user_a="b"; };
 * </pre>
 */
public final class JaasText {
    private static final Set<String> FLAGS = Set.of("required", "requisite", "sufficient", "optional");

    private final JaasTokens tokens;

    private JaasText(String text) {
        this.tokens = new JaasTokens(text);
    }

    /** The text is no JAAS configuration. The message names the place, and is safe to log. */
    public static final class InvalidJaasException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidJaasException(String message) {
            super(message, null, false, false);
        }
    }

    /** Reads the value of a key such as {@code sasl.jaas.config}, which has one login module. */
    public static LoginModule module(String text) throws InvalidJaasException {
        JaasText jaas = new JaasText(text);
        LoginModule module = jaas.readModule();
        if (jaas.tokens.hasNext()) {
            throw jaas.tokens.wrong("nothing after the first login module");
        }
        return module;
    }

    /**
     * Reads a login file. Returns the login modules of each section, with the section's name as the key.
     *
     * @param used the sections that the caller may use. The values of other sections are not checked
     */
    public static Map<String, List<LoginModule>> file(String text, String... used) throws InvalidJaasException {
        JaasText jaas = new JaasText(text);
        Map<String, List<LoginModule>> sections = new LinkedHashMap<>();
        while (jaas.tokens.hasNext()) {
            String name = jaas.tokens.text("the name of a section");
            if (sections.containsKey(name)) {
                throw jaas.tokens.wrong("another name, because there is already a section " + name);
            }
            jaas.tokens.setInUse(List.of(used).contains(name));
            jaas.tokens.mark('{');
            List<LoginModule> modules = new ArrayList<>();
            while (!jaas.tokens.skip('}')) {
                modules.add(jaas.readModule());
            }
            jaas.tokens.mark(';');
            sections.put(name, List.copyOf(modules));
        }
        return sections;
    }

    private LoginModule readModule() throws InvalidJaasException {
        String className = tokens.text("the class of a login module");
        String flag = tokens.text("\"required\" after the class of the login module");
        if (!FLAGS.contains(flag.toLowerCase(Locale.ROOT))) {
            throw tokens.wrong("\"required\" after the class of the login module");
        }
        Map<String, String> options = new LinkedHashMap<>();
        while (!tokens.skip(';')) {
            String key = tokens.text("an option, or a semicolon at the end of the login module");
            tokens.mark('=');
            options.put(key, tokens.value("a value for an option, in double quotes"));
        }
        return new LoginModule(className, options);
    }
}
