package io.ottla.broker.cli;

import io.ottla.broker.provision.format.SettingUnits;
import io.ottla.broker.text.option.Arguments;
import io.ottla.controller.configdef.ConfigDefinitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The words of {@code ottla topics create} and {@code alter}: names, and settings as KEY=VALUE. A setting with a wrong
 * blank must not become the name of a further topic.
 *
 * @param settings without units
 * @param bare the settings that were typed without a unit
 */
record TopicWords(List<String> names, Map<String, String> settings, Map<String, String> bare) {
    private static final Pattern VALUE =
            Pattern.compile("(?i)compact|\\d+(\\.\\d+)?(ms|[smhdw]|days?|hours?|[kmgt]i?b)");

    /** Also has the units that no setting takes, since the number before a unit would be stored without the unit. */
    private static final String UNIT = "(ms|millis|(milli)?sec(ond)?s?|min(ute)?s?|h(ou)?rs?|days?|w(ee)?ks?|mo(nth)?s?"
            + "|y(ea)?rs?|[smhdwyb]|[kmgtp]i?b?|(kilo|mega|giga|tera)?bytes?|gigs?)";

    static TopicWords of(Arguments parsed) {
        List<String> names = new ArrayList<>();
        Map<String, String> settings = new TreeMap<>();
        String before = "";
        for (String word : parsed.words()) {
            // The name of a topic has no "=".
            String[] pair = word.split("=", 2);
            if (pair.length == 1) {
                checkName(parsed, before, word);
                names.add(word);
            } else {
                parsed.require(!pair[0].isEmpty(), "write a setting as KEY=VALUE, without blanks");
                parsed.require(
                        settings.put(pair[0], plain(parsed, pair[0], pair[1])) == null,
                        "the key " + pair[0] + " is given twice");
            }
            before = word;
        }
        Map<String, String> bare = new TreeMap<>(settings);
        bare.entrySet().removeIf(pair -> !parsed.words().contains(pair.getKey() + "=" + pair.getValue()));
        return new TopicWords(names, settings, bare);
    }

    /** @param before the word before the name; empty for the first word, which may be any name */
    private static void checkName(Arguments parsed, String before, String name) {
        if (before.isEmpty()) {
            return;
        }
        String otherwise = "; a topic of this name needs a command of its own";
        parsed.require(!name.matches("\\d+"), "for " + name + " partitions, write -p " + name + otherwise);
        parsed.require(!isKey(name), name + " looks like a setting, so write KEY=VALUE, without blanks" + otherwise);
        boolean continuesValue = before.endsWith("=")
                || before.endsWith(",")
                || (before.matches(".*=[\\d.]+") && name.matches("(?i)" + UNIT))
                || (before.matches(".*\\.(ms|bytes)=.*") && name.matches("(?i)([\\d.]+" + UNIT + ")+"));
        parsed.require(
                !continuesValue && !VALUE.matcher(name).matches(),
                name + " looks like a value, so write KEY=VALUE, without blanks" + otherwise);
    }

    private static boolean isKey(String word) {
        String key = word.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
        return key.contains(".")
                && (ConfigDefinitions.topic().find(key).isPresent()
                        || ConfigDefinitions.broker().find(key).isPresent());
    }

    private static String plain(Arguments parsed, String key, String value) {
        try {
            return SettingUnits.plain(key, value);
        } catch (IllegalArgumentException wrong) {
            throw parsed.wrongUse(wrong.getMessage());
        }
    }
}
