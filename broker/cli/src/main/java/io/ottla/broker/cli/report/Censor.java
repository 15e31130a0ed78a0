package io.ottla.broker.cli.report;

import static io.ottla.broker.config.Secrets.HIDDEN;

import io.ottla.broker.config.Secrets;
import io.ottla.broker.config.UnknownKeys;
import io.ottla.broker.text.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides the parts of a line that may be a secret or a client's bytes. In doubt, it hides too much. */
public final class Censor {
    /** Shorter texts occur by chance, and the gaps that they leave would give them away. */
    private static final int SECRET_CHARS_MIN = 6;

    private static final Pattern JAAS_OPTION =
            Pattern.compile("([\\w.-]+)\\s*=\\s*(?:\"([^\"]*)\"|'([^']*)'|([^\\s;]+))");

    /** The user of a login module, and keys of plug-ins. */
    private static final Pattern OTHER_SECRET = Pattern.compile("(?i)user_.*|.*(token|key|credentials?|pin)");

    static final String THROWN = "(?:[a-z]\\w*+\\.){1,12}[\\w$]+(?:Exception|Error|Throwable)";
    private static final Pattern THROWN_WITH_MESSAGE = Pattern.compile("\\b(" + THROWN + "): ");
    private static final Pattern TRUSTED_THROWN = Pattern.compile(
            "(io\\.ottla\\.(broker|controller|storage|wire)|java\\.(io|nio|net)|javax\\.net\\.ssl)\\..*");

    /** Each pattern's first group stays, and the rest of its match is hidden. */
    private static final List<Pattern> SUSPECTS = List.of(
            // The log puts quotes around the texts that clients choose.
            Pattern.compile("()\"(?:.*\"|.*)"),
            Pattern.compile("(://[^\\s?]*\\?)\\S+"),
            Pattern.compile("(?i)((?:token|key|value|headers?|credentials?|authorization|user_\\w+)\\s*[=:]\\s*).+"),
            Pattern.compile("(\\b(?:Bearer|Basic) )\\S+"),
            // A JSON web token, and the id of a key of AWS.
            Pattern.compile("()\\b(?:eyJ[\\w.-]{10,}|A[KS]IA[0-9A-Z]{16})"),
            // Long runs of hexadecimal digits, and of Base64 with a digit and both kinds of letters.
            Pattern.compile("()\\p{XDigit}{32,}"),
            Pattern.compile("()(?<![\\w+/])(?=[\\w+/]*\\d)(?=[\\w+/]*[a-z])(?=[\\w+/]*[A-Z])[\\w+/]{32,}=*"));

    /** The longest comes first, since it may contain another. */
    private final Set<String> secrets =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** From now on, hides the secrets among these settings wherever they occur. */
    public void learn(Map<String, String> settings) {
        settings.forEach((key, value) -> {
            if (isSecret(key)) {
                learn(value);
                // A line of a login module that has lost its backslash is a setting of its own.
                Matcher option = JAAS_OPTION.matcher(key + "=" + (key.contains("jaas") ? "'' " : "") + value);
                while (option.find()) {
                    if (isSecret(option.group(1))) {
                        learn(option.group(2));
                        learn(option.group(3));
                        learn(option.group(4));
                    }
                }
            }
        });
    }

    private static boolean isSecret(String name) {
        return Secrets.mayHave(name)
                || (!UnknownKeys.isKnown(name) && OTHER_SECRET.matcher(name).matches());
    }

    private void learn(String secret) {
        if (secret != null && secret.length() >= SECRET_CHARS_MIN) {
            secrets.add(secret);
        }
    }

    /** Returns one line, without control characters. */
    public String apply(String text) {
        String line = untilForeignException(text);
        for (String secret : secrets) {
            line = line.replace(secret, HIDDEN);
        }
        line = Secrets.hiddenIn(line.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?"));
        for (Pattern suspect : SUSPECTS) {
            line = suspect.matcher(line).replaceAll("$1" + HIDDEN);
        }
        return line;
    }

    /** Returns an object as JSON, with each of its texts censored. */
    public String apply(JsonObject json) {
        return json.withTexts(this::apply).toString();
    }

    /** Ends a text where it begins to quote a foreign exception, which may repeat its input. */
    private static String untilForeignException(String text) {
        Matcher thrown = THROWN_WITH_MESSAGE.matcher(text);
        while (thrown.find()) {
            if (!TRUSTED_THROWN.matcher(thrown.group(1)).matches()) {
                return text.substring(0, thrown.end()) + HIDDEN;
            }
        }
        return text;
    }
}
