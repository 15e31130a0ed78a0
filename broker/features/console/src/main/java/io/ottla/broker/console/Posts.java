package io.ottla.broker.console;

import io.ottla.broker.console.action.Actions;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.Caller;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.request.Route;
import io.ottla.broker.console.schema.SchemaCheck;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.SpareConnections;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Carries out one user's POST requests: messages, replays, and the changes of {@link Actions}. */
final class Posts {
    private final ClusterClient.Home home;
    private final OwnFacts own;
    private final Writes writes;
    private final SpareConnections connectionsOfSends;
    private final LongSupplier clockMs;
    private final Runnable afterChange;

    /** @param afterChange runs when an action has changed the cluster */
    Posts(
            ClusterClient.Home home,
            OwnFacts own,
            Writes writes,
            Executor threads,
            LongSupplier clockMs,
            Runnable afterChange) {
        this.home = home;
        this.own = own;
        this.writes = writes;
        this.connectionsOfSends = new SpareConnections(threads);
        this.clockMs = clockMs;
        this.afterChange = afterChange;
    }

    JsonObject answer(Route route, Query query, Body body, Caller caller, Optional<SchemaCheck> schemas)
            throws IOException, Refusal, InterruptedException {
        if (route.kind().equals("topics/NAME/messages")) {
            try (ClusterClient client = new ClusterClient(home, connectionsOfSends)) {
                MessageSender sender = new MessageSender(client, query, schemas);
                return actions(client).send(route, caller, () -> sender.send(route.name(), body, clockMs.getAsLong()));
            }
        }
        try (ClusterClient client = new ClusterClient(home)) {
            Actions actions = actions(client);
            if (route.kind().equals("topics/NAME/replay")) {
                writes.require(Writes.MESSAGES);
                return new LetterPages(client, route.name())
                        .post(Fields.of(body), query.flag("apply"), sending -> actions.send(route, caller, sending));
            }
            if (!query.flag("apply")) {
                return actions.preview(route, body);
            }
            JsonObject done = actions.apply(route, body, caller);
            afterChange.run();
            return done;
        }
    }

    private Actions actions(ClusterClient client) {
        return new Actions(client, writes, own.registry(), own.authorizer().policy(), own.declarations());
    }
}
