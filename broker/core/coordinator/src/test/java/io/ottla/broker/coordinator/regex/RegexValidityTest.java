package io.ottla.broker.coordinator.regex;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.Sender;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which regular expressions a member may subscribe to. */
class RegexValidityTest {
    private static Optional<String> check(String regex) {
        RegexThread thread = new RegexThread();
        SearchOutcome outcome = new SearchOutcome();
        thread.queue.submit(RegexSearch.of(new Sender("host", "client"), regex, List.of()), outcome);
        thread.finish();
        RegexSearch.Found found = outcome.found.get(regex);
        assertThat(found.isValid()).isEqualTo(found.failure().isEmpty());
        return found.failure();
    }

    /** These expressions could exhaust the stack or the heap, and so end the broker. */
    @Test
    void expensiveExpressionsAreRefused() {
        List<String> regexes = List.of(
                "(".repeat(16_000) + "a" + ")".repeat(16_000),
                "a?".repeat(16_000),
                "((a{1000}){1000}){1000}",
                "(.?){2000}",
                "(".repeat(32_000),
                "^{1000}".repeat(5),
                "^".repeat(10_000),
                "\\b".repeat(12_000),
                "{".repeat(32_000),
                "a".repeat(30_000),
                "(?:a{1000}[(]){1000}",
                "(?:a{1000}\\Q(\\E){1000}",
                "(?:a{1000})\\Q\\E{1000}");
        assertThat(regexes).allSatisfy(regex -> assertThat(check(regex)).isPresent());
    }

    @Test
    void usualExpressionsAreAccepted() {
        List<String> regexes = List.of(
                "^([a-z0-9]{1,20}\\.){1,4}[a-z]+(-[0-9]{2}){3}$",
                "^[\\w.-]{1,249}$", "\\Qorders.v1\\E|(?i)payments-(eu|us)-[0-9]{4}");
        assertThat(regexes).allSatisfy(regex -> assertThat(check(regex)).isEmpty());
    }

    @Test
    void aListOfManyTopicsIsAccepted() {
        String names =
                IntStream.range(0, 500).mapToObj(i -> "team-a.orders-" + i).collect(Collectors.joining("|"));

        assertThat(check("^(" + names + ")-\\d{4}-\\d{2}$")).isEmpty();
    }
}
