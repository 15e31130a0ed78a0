package io.ottla.broker.cli;

import io.ottla.broker.cli.listing.GroupListing;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The command {@code ottla groups --json}. */
final class GroupsProgram extends ListingCommand {
    private static final String GROUP = "--group";
    private static final String ALL_GROUPS = "--all-groups";

    GroupsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    List<OptionSpec> choices() {
        return List.of(
                CommandLineModel.option(GROUP, "NAME", "Only this group. May be given many times.")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .build(),
                flag(ALL_GROUPS, "All groups, of all types. This is the default."));
    }

    @Override
    JsonObject result(ParseResult parsed, BrokerCalls brokers, boolean describes)
            throws IOException, InterruptedException {
        List<String> ids = parsed.matchedOptionValue(GROUP, List.<String>of());
        GroupListing listing = new GroupListing(brokers, ClientClock.REAL);
        var groups = ids.isEmpty() || parsed.hasMatchedOption(ALL_GROUPS) ? listing.all() : listing.named(ids);
        return describes ? listing.describe(groups) : listing.list(groups);
    }
}
