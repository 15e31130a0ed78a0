package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/configuration.md} tells for each broker key whether it has an effect. */
class ConfigurationPageTest {
    private static final Pattern KEY = Pattern.compile("`([a-z0-9.*]+)`");

    private final String page;

    ConfigurationPageTest() throws IOException {
        page = Files.readString(Checkout.root().resolve("docs/configuration.md"));
    }

    /**
     * Returns the names of keys from the second column of a section's table. Reads only the rows whose first column
     * begins with {@code row}. A name that ends in {@code *} stands for all keys with this prefix.
     */
    private List<String> named(String section, String row) {
        int start = page.indexOf("\n### " + section + "\n");
        int end = page.indexOf("\n### ", start + 1);
        return page.substring(start, end)
                .lines()
                .filter(line -> line.startsWith("| " + row))
                .flatMap(line -> KEY.matcher(line.split("\\|", -1)[2]).results())
                .map((MatchResult match) -> match.group(1))
                .toList();
    }

    private static boolean isNamed(String key, List<String> names) {
        return names.stream()
                .anyMatch(name ->
                        name.endsWith("*") ? key.startsWith(name.substring(0, name.length() - 1)) : key.equals(name));
    }

    @Test
    void everyKeyIsInOneOfTheTables() {
        List<String> effect = named("Keys with an effect", "");
        List<String> none = named("Keys without effect", "");
        Set<String> missing = new TreeSet<>();
        Set<String> twice = new TreeSet<>();
        for (ConfigKey key : ConfigDefinitions.broker().keys()) {
            boolean works = isNamed(key.name(), effect);
            boolean idle = isNamed(key.name(), none);
            if (!works && !idle) {
                missing.add(key.name());
            } else if (idle && effect.contains(key.name())) {
                twice.add(key.name());
            }
        }
        assertThat(missing).isEmpty();
        assertThat(twice).isEmpty();
    }

    @Test
    void keysThatCauseAWarningAreOnThePage() {
        for (KeysWithoutEffect row : KeysWithoutEffect.values()) {
            assertThat(named("Keys without effect", row.reason())).containsExactlyInAnyOrderElementsOf(row.keys());
        }
    }
}
