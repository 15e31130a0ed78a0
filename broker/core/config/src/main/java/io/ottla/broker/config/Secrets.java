package io.ottla.broker.config;

import io.ottla.broker.security.oauth.AddressText;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which values are secrets. A secret is taken literally, and no message shows it. */
public final class Secrets {
    public static final String HIDDEN = "[hidden]";

    /** Parts of the names of secrets. They also fit misspelt keys, variables, and the keys of plug-ins. */
    private static final String WORDS =
            "(?i)pass?wo?r?d|passphrase|secret(?!s)|jaas|session.token|acc?ess.key|keystore.key"
                    + "|account.key|sas.token|connection.string|credentials.json";

    private static final Pattern NAME = Pattern.compile(WORDS);

    /** The secrets of stores that Ottla lacks. A file of Kafka may have them. */
    private static final List<String> OF_OTHER_STORES =
            List.of("azure.account.key", "azure.sas.token", "azure.connection.string", "gcs.credentials.json");

    private Secrets() {}

    /** True for a known key whose value is a secret, also with the prefix of a listener or a source. */
    static boolean has(String key) {
        String general = SourceKeys.clientKeyOf(key).orElse(ListenerKey.generalOf(key));
        return ObjectStoreKeys.LOGIN.contains(general)
                || general.equals(OttlaKeys.CONSOLE_CLIENT_SECRET)
                || general.equals(OttlaKeys.METRICS_SECRET)
                || ConfigDefinitions.broker()
                        .find(general)
                        .filter(ConfigKey::sensitive)
                        .isPresent();
    }

    /** True if the value of this key or variable may be a secret, even if the name is unknown. */
    public static boolean mayHave(String name) {
        return UnknownKeys.isKnown(name) ? has(name) : NAME.matcher(name).find();
    }

    /** The part of a wrong value that a message may show. */
    static String shown(String key, String value) {
        if (mayHave(key)) {
            return HIDDEN;
        }
        return hiddenIn(key.endsWith(".url") ? AddressText.ofMalformed(value) : value);
    }

    /** Hides the login of an address in a text, and all that follows words such as {@code password=}. */
    public static String hiddenIn(String text) {
        return text.replaceFirst("(?s)://.*@", "://" + HIDDEN + "@")
                .replaceFirst("(?s)((?:" + WORDS + ")[\\w.-]*\\s*(?:=|:\\s)).*", "$1" + HIDDEN);
    }

    /** Hides a secret that has become a part of its key, as in the argument {@code ssl.key.password:secret=}. */
    public static String hiddenInKey(String key) {
        for (int end = 1; end < key.length(); end++) {
            if (key.charAt(end) == ':' || Character.isWhitespace(key.charAt(end))) {
                return NAME.matcher(key).region(0, end).find()
                                && !key.substring(end).isBlank()
                        ? key.substring(0, end + 1) + HIDDEN
                        : key;
            }
        }
        return key;
    }

    /** Finds a secret key that is set within the value of another key, as when a line end is lost. */
    static Optional<String> keyWithin(String value) {
        // A colon without a blank also separates the parts of a provider's variable.
        String dotted = value.toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace(": ", "=")
                .replace(' ', '=');
        if (dotted.indexOf('=') < 0) {
            return Optional.empty();
        }
        Stream<String> ofKafka = ConfigDefinitions.broker().keys().stream()
                .filter(ConfigKey::sensitive)
                .map(ConfigKey::name);
        return Stream.of(
                        ofKafka,
                        ObjectStoreKeys.LOGIN.stream(),
                        Stream.of(OttlaKeys.CONSOLE_CLIENT_SECRET, OttlaKeys.METRICS_SECRET),
                        OF_OTHER_STORES.stream())
                .flatMap(keys -> keys)
                .filter(key -> dotted.contains(key.replace(ObjectStoreKeys.STORAGE, "") + "="))
                .findFirst();
    }
}
