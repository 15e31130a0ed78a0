package io.ottla.broker.cli;

import io.ottla.broker.cli.listing.GroupListing;
import io.ottla.broker.cli.listing.GroupReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** The command {@code ottla groups --json}. */
final class GroupsProgram extends ListingCommand {
    private static final Option<List<String>> GROUP = Option.text(
                    "--group", "NAME", "Only this group. May be given many times.")
            .repeated();
    private static final Option<Boolean> ALL_GROUPS =
            Option.flag("--all-groups", "All groups, of all types. This is the default.");

    GroupsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    List<Option<?>> choices() {
        return List.of(GROUP, ALL_GROUPS);
    }

    @Override
    JsonObject result(Arguments parsed, BrokerCalls brokers, boolean describes)
            throws IOException, InterruptedException {
        List<String> ids = parsed.has(ALL_GROUPS) ? List.of() : parsed.all(GROUP);
        GroupListing listing = new GroupListing(brokers, ClientClock.REAL);
        return describes ? GroupReport.detailsJson(listing.describe(ids)) : listing.list(listing.find(ids));
    }
}
