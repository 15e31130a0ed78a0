package io.ottla.broker.provision.format;

import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.text.LogText;
import io.ottla.controller.decide.TopicNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the short form of topics, such as {@code orders:3,prices:1:1:compact}. An entry may end with options of
 * kafka-topics, as in {@code prices:1:1:compact --config=segment.ms=1000}. They work in wurstmeister's image, whose
 * script pastes each entry into a command line.
 */
public final class TopicList {
    private static final String FORM = "name[:partitions[:replicas[:cleanup.policy]]] [--config key=value]...";
    private static final String BOTH_POLICIES = "compact,delete|delete,compact";
    private static final Pattern ENTRY = Pattern.compile(
            "([^:]*)(?::([1-9]\\d{0,8})?(?::([1-9]\\d{0,3})?(?::(" + BOTH_POLICIES + "|compact|delete)?)?)?)?");

    private static final Pattern OPTION =
            Pattern.compile("\\h+--config(?:=|\\h+)([\"']?)([\\w.]+)=([^\\h\"']*)\\1(?=\\h|$)");

    private TopicList() {}

    /** Splits a list at line ends, and at each character of {@code separators}. The comma between two policies stays. */
    public static List<String> entries(String list, String separators) {
        String ends = separators.codePoints().mapToObj("\\x{%x}"::formatted).collect(Collectors.joining()) + "\\r\\n";
        String withBothPolicies =
                "[^" + ends + "]*:(?:" + BOTH_POLICIES + ")(?:\\h+--[^" + ends + "]*|\\h*)(?![^" + ends + "])";
        return Pattern.compile(withBothPolicies + "|[^" + ends + "]+")
                .matcher(list)
                .results()
                .map(entry -> entry.group().strip())
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** @throws WrongDeclarationException when the entry has another form, or no topic can have its name */
    public static Declared.Topic topic(String place, String entry) {
        Matcher parts = ENTRY.matcher(OPTION.matcher(entry).replaceAll(""));
        if (!parts.matches()) {
            throw new WrongDeclarationException(place, LogText.quoted(entry) + " is not " + FORM);
        }
        String name = checkedName(place, parts.group(1));
        if (TopicNames.isKeptByBrokers(name)) {
            throw new WrongDeclarationException(place, "the brokers create " + name + " themselves");
        }
        Map<String, String> keys = new LinkedHashMap<>();
        Optional.ofNullable(parts.group(4)).ifPresent(policy -> keys.put("cleanup.policy", policy));
        OPTION.matcher(entry).results().forEach(option -> keys.put(option.group(2), option.group(3)));
        keys.replaceAll(SettingUnits::plainIfValid);
        Optional<Map<String, String>> config = keys.isEmpty() ? Optional.empty() : Optional.of(keys);
        return new Declared.Topic(place, name, count(parts.group(2)), count(parts.group(3)), config);
    }

    static String checkedName(String place, String name) {
        TopicNames.validate(name).ifPresent(error -> {
            throw new WrongDeclarationException(place, LogText.printable(error.message()));
        });
        return name;
    }

    private static OptionalInt count(String digits) {
        return digits == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(digits));
    }
}
