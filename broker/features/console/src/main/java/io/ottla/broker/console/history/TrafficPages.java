package io.ottla.broker.console.history;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.metrics.traffic.ClientName;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.traffic.TrafficJson;
import io.ottla.broker.status.traffic.TrafficSight;
import io.ottla.broker.text.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** Renders the traffic of users and clients for one request, as far as the {@link TrafficSight} allows it now. */
public final class TrafficPages {
    private static final int FORBIDDEN = 403;
    private static final double TICK_S = Activity.INTERVAL_MS / 1_000.0;

    private final Recorder recorder;
    private final TrafficSight sight;

    public TrafficPages(Recorder recorder, Principal viewer, HistoryPages.Rights rights) throws Refusal {
        this.recorder = recorder;
        this.sight = rights.decide(access -> TrafficSight.of(viewer, access));
    }

    /** The users and clients that have a history, with their latest rates and their sums of the last hour. */
    public JsonObject list() throws Refusal, InterruptedException {
        return recorder.read(now -> {
            TrafficHistory history = now.history().traffic();
            var users = rows(history.users(), sight::sees, now.lastTick(), (user, json) -> json.put("user", user));
            var clients = rows(
                    history.clients(),
                    client -> sight.sees(client.user()),
                    now.lastTick(),
                    (client, json) -> json.put("user", client.user()).put("client", client.clientId()));
            return new JsonObject()
                    .put("counted", history.isCounted())
                    .put("allUsers", sight.hasAllUsers())
                    .putNumbers("missingBrokers", history.missingBrokers())
                    .putNumbers("silentBrokers", now.silentBrokers())
                    .put("usersMax", TrafficHistory.USERS_MAX)
                    .put("clientsMax", TrafficHistory.CLIENTS_MAX)
                    .put("users", users, Function.identity())
                    .put("clients", clients, Function.identity());
        });
    }

    /** The largest source of the last hour comes first. The order tells nothing of hidden sources. */
    private static <S> List<JsonObject> rows(
            Map<S, TrafficSeries> all,
            Predicate<S> isVisible,
            long lastTick,
            BiFunction<S, JsonObject, JsonObject> named) {
        Map<S, TrafficAmount> ofHour = new LinkedHashMap<>();
        all.keySet().stream()
                .filter(isVisible)
                .forEach(source ->
                        ofHour.put(source, all.get(source).read(series -> series.sumOfHour(lastTick) * TICK_S)));
        TrafficAmount total = ofHour.values().stream().reduce(TrafficAmount.NONE, TrafficAmount::plus);
        return TrafficReport.largestFirst(ofHour, total).stream()
                .map(source -> named.apply(
                                source, TrafficJson.of(all.get(source).read(series -> series.at(lastTick))))
                        .put("hour", sums(ofHour.get(source))))
                .toList();
    }

    private static JsonObject sums(TrafficAmount sums) {
        return new JsonObject()
                .put("receivedBytes", Math.round(sums.receivedBytes()))
                .put("sentBytes", Math.round(sums.sentBytes()))
                .put("requests", Math.round(sums.requests()))
                .put("throttledMs", Math.round(sums.throttledMs()));
    }

    /** The history of a user, or of the user's client that the parameter {@code client} names. */
    public JsonObject history(String user, Query query) throws Refusal, InterruptedException {
        Range range = HistoryPages.rangeOf(query);
        if (!sight.sees(user)) {
            throw new Refusal(FORBIDDEN, "the traffic of another user needs Describe on the cluster");
        }
        return recorder.read(now -> {
            TrafficHistory history = now.history().traffic();
            TrafficSeries series = query.has("client")
                    ? history.clients().get(new ClientName(query.text("client"), user))
                    : history.users().get(user);
            List<TrafficSeries> kept = series == null ? List.of() : List.of(series);
            Function<Function<TrafficSeries, Series>, List<Double>> points =
                    quantity -> Series.sum(kept.stream().map(quantity).toList(), range, now.lastTick());
            return HistoryPages.frame(now, range)
                    .put("kept", series != null)
                    .putDecimals("receivedBytesPerS", points.apply(of -> of.receivedBytesPerS))
                    .putDecimals("sentBytesPerS", points.apply(of -> of.sentBytesPerS))
                    .putDecimals("requestsPerS", points.apply(of -> of.requestsPerS))
                    .putDecimals("throttledMsPerS", points.apply(of -> of.throttledMsPerS));
        });
    }
}
