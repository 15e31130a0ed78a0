package io.ottla.broker.cli.guard;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.GroupListing;
import io.ottla.broker.cli.manage.GroupChanges;
import io.ottla.broker.cli.manage.Outcome;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.provision.offset.Reset;
import io.ottla.broker.provision.offset.ResetTarget;
import io.ottla.broker.text.option.KafkaOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Guards {@code ottla groups --delete}, {@code --delete-offsets}, and {@code --reset-offsets --execute}. */
final class GroupGuard implements Guard {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS[XXX][XX][X]").withZone(ZoneOffset.UTC);

    @Override
    public void check(KafkaOptions options, Cluster cluster, Outcome outcome) throws IOException, InterruptedException {
        if (options.has("delete-offsets")) {
            options.all("group")
                    .forEach(id ->
                            outcome.harm(GroupChanges.lossOfOffsets(id, String.join(", ", options.all("topic")))));
            return;
        }
        try (CommandClient client = cluster.connect()) {
            GroupChanges changes = new GroupChanges(client, ClientClock.REAL, outcome);
            List<String> ids = options.has("all-groups") ? idleGroups(client) : options.all("group");
            if (options.has("delete")) {
                changes.checkDeletion(ids);
                return;
            }
            Optional<ResetTarget> target = target(options);
            for (String id : ids) {
                // The tool also gives offsets to a group that does not exist yet, but only in named topics.
                boolean exists = changes.existsWithoutMembers(id);
                if (!exists && options.has("all-topics")) {
                    outcome.problem("there is no group " + id + ", so --all-topics would reset nothing;"
                            + " correct the name, or name the topics of a new group by --topic");
                } else if (exists && target.isPresent()) {
                    for (Reset.Scope scope : scopes(options)) {
                        changes.checkReset(id, scope, target.get());
                    }
                }
            }
        }
    }

    /** The tool leaves out groups of other types, and cannot change a group that has members. */
    private static List<String> idleGroups(CommandClient client) throws IOException, InterruptedException {
        return new GroupListing(client, ClientClock.REAL)
                .find(List.of()).stream()
                        .map(GroupListing.Found::group)
                        .filter(group -> group.isEmpty() && !group.type().matches("(?i)share|streams"))
                        .map(Groups.Listed::id)
                        .toList();
    }

    /** Empty for the places that can do none of the harms, such as the end of the log. */
    private static Optional<ResetTarget> target(KafkaOptions options) {
        return options.value("to-earliest")
                .map(unused -> ResetTarget.EARLIEST)
                .or(() -> options.value("to-offset").map(text -> at(ResetTarget.Kind.OFFSET, Long.parseLong(text))))
                .or(() -> options.value("shift-by").map(text -> at(ResetTarget.Kind.SHIFT, Long.parseLong(text))))
                .or(() -> options.value("to-datetime")
                        .map(text -> at(
                                ResetTarget.Kind.TIME,
                                TIME.parse(text, Instant::from).toEpochMilli())))
                .or(() -> options.value("by-duration")
                        .map(text -> at(
                                ResetTarget.Kind.TIME,
                                ClientClock.REAL.nowMs() - Duration.parse(text).toMillis())));
    }

    private static ResetTarget at(ResetTarget.Kind kind, long value) {
        return new ResetTarget(kind, value);
    }

    /** Reads {@code --all-topics}, or each {@code --topic orders} and {@code --topic orders:0,1}. */
    private static List<Reset.Scope> scopes(KafkaOptions options) {
        if (options.has("all-topics")) {
            return List.of(new Reset.Scope(List.of(), Set.of()));
        }
        return options.all("topic").stream()
                .map(text -> List.of(text.split("[:,]", -1)))
                .map(parts -> new Reset.Scope(
                        parts.subList(0, 1),
                        parts.stream().skip(1).map(Integer::valueOf).collect(Collectors.toSet())))
                .toList();
    }
}
