package io.ottla.broker.cli;

import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.TopicChoice;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The command {@code ottla topics --json}. */
final class TopicsProgram extends ListingCommand {
    private static final Option<Pattern> TOPIC = Option.of(
            "--topic", "PATTERN", TopicsProgram::pattern, "Names or regular expressions, separated by commas.");
    private static final Option<Boolean> EXCLUDE_INTERNAL =
            Option.flag("--exclude-internal", "Leaves out the topics of the coordinators.");

    TopicsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    List<Option<?>> choices() {
        return List.of(TOPIC, EXCLUDE_INTERNAL);
    }

    private static Pattern pattern(String text) {
        try {
            return Pattern.compile(TopicChoice.regex(text));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("'" + text + "' is no regular expression: " + e.getDescription());
        }
    }

    @Override
    JsonObject result(Arguments parsed, BrokerCalls brokers, boolean describes) throws IOException {
        Pattern names = parsed.valueOr(TOPIC, Pattern.compile(".*"));
        boolean withInternal = !parsed.has(EXCLUDE_INTERNAL);
        TopicListing listing = new TopicListing(brokers);
        var topics =
                listing.find(topic -> names.matcher(topic.name()).matches() && (withInternal || !topic.isInternal()));
        if (describes && topics.isEmpty() && parsed.has(TOPIC)) {
            throw new IOException("there is no topic '" + parsed.typed(TOPIC).getLast()
                    + "'; 'ottla topics --list' shows the topics");
        }
        return describes ? listing.describe(topics) : listing.list(topics);
    }
}
