package io.ottla.broker.status.traffic;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells {@code ottla hot} the traffic of the last seconds. Any user may ask, and gets what the {@link TrafficSight} allows. */
public record TrafficQuestion(TrafficAccounts accounts, Principal viewer) implements OwnQuestion {
    /** The command shows ten of the cluster's clients. These need not be the largest ten of each broker. */
    private static final int CLIENTS_MAX = 100;

    public static OwnQuestion of(TrafficAccounts accounts) {
        return new TrafficQuestion(accounts, Principal.ANONYMOUS);
    }

    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == PrivateTags.TRAFFIC_BY_USER);
    }

    @Override
    public Optional<OwnQuestion> askedBy(RequestContext client) {
        return Optional.of(new TrafficQuestion(accounts, client.principal()));
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        TrafficSight sight = TrafficSight.of(viewer, access);
        var field = new TrafficField(sight.partOf(accounts.recentRates()).largest(CLIENTS_MAX), sight.hasAllUsers());
        return CompletableFuture.completedFuture(List.of(field.toField()));
    }
}
