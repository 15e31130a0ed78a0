package io.ottla.broker.text.option;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The value of {@code ottla topics --topic}: names or regular expressions, separated by commas. Kafka's tool takes each
 * as a regular expression, so that {@code orders.eu} also chooses {@code orders-eu}.
 */
public final class TopicChoice {
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");

    private TopicChoice() {}

    /**
     * Returns a regular expression in which a valid name matches only itself. That also holds for a name that no topic
     * has, or a repeated deletion would take the similar topic. Blanks and outer quotes are dropped, as in Kafka.
     */
    public static String regex(String typed) {
        String bare = typed.trim().replace(" ", "").replaceAll("^[\"']+|[\"']+$", "");
        return Stream.of(bare.split("[,|]", -1))
                .map(part -> NAME.matcher(part).matches() ? part.replace(".", "\\.") : part)
                .collect(Collectors.joining("|"));
    }
}
