package io.ottla.broker.cli;

import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The command {@code ottla topics --json}. */
final class TopicsProgram extends ListingCommand {
    private static final String TOPIC = "--topic";
    private static final String EXCLUDE_INTERNAL = "--exclude-internal";

    TopicsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    List<OptionSpec> choices() {
        return List.of(
                CommandLineModel.option(TOPIC, "PATTERN", "Names or regular expressions, separated by commas.")
                        .type(Pattern.class)
                        .converters(TopicsProgram::pattern)
                        .build(),
                flag(EXCLUDE_INTERNAL, "Leaves out the topics of the coordinators."));
    }

    private static Pattern pattern(String text) {
        try {
            return Pattern.compile(text.replace(',', '|').replace(" ", ""));
        } catch (PatternSyntaxException e) {
            throw new TypeConversionException("'" + text + "' is no regular expression: " + e.getDescription());
        }
    }

    @Override
    JsonObject result(ParseResult parsed, BrokerCalls brokers, boolean describes) throws IOException {
        Pattern names = parsed.matchedOptionValue(TOPIC, Pattern.compile(".*"));
        boolean withInternal = !parsed.hasMatchedOption(EXCLUDE_INTERNAL);
        TopicListing listing = new TopicListing(brokers);
        var topics =
                listing.find(topic -> names.matcher(topic.name()).matches() && (withInternal || !topic.isInternal()));
        if (describes && topics.isEmpty() && parsed.hasMatchedOption(TOPIC)) {
            throw new IOException("there is no topic '" + names + "'; 'ottla topics --list' shows the topics");
        }
        return describes ? listing.describe(topics) : listing.list(topics);
    }
}
