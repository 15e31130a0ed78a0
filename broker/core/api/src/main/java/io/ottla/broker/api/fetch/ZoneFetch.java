package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchAnswer;
import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.zone.ReturningClients;
import io.ottla.broker.data.zone.Zones;
import io.ottla.broker.data.zone.Zones.Traffic;
import io.ottla.broker.net.Attachments;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What zones mean for one Fetch request: the replica that it should read from, and whether its bytes cross zones. */
final class ZoneFetch {
    /** Clients of earlier versions expect records from the leader alone. */
    static final int FIRST_VERSION_WITH_RACK = 11;

    /** The notes of all shards take about 10 MB at most. */
    private static final int NOTES_MAX = 32_000;

    /** Debugging tools send -2, and choose their replica themselves. */
    private static final int CONSUMER_ID = -1;

    /**
     * The name that all releases give in ApiVersions. Mirrors, backups and the console read from leaders only, and take
     * a response without records for a gap in the log.
     */
    private static final String OWN_SOFTWARE = "ottla";

    private final Zones zones;
    private final RequestContext context;
    private final Traffic traffic;

    /** The rack of the follower or consumer; empty if it is unknown. */
    private final Optional<String> rack;

    private final boolean namesRack;
    private final boolean isOfApplication;

    /**
     * True for a consumer that is known to leave a follower that has failed. Also true for any consumer that asks for
     * Kafka's own feature: it has a {@code client.rack}, and the broker a {@code replica.selector.class}.
     */
    private final boolean suitsFollowers;

    /** What {@link ReturningClients} says of a connection's software. */
    private record Known(boolean returnsToLeader) {}

    /** Called on the thread that handles the request. */
    ZoneFetch(Zones zones, ClusterView view, RequestContext context, FetchRequest request, int replicaId) {
        this.zones = zones;
        this.context = context;
        ConnectionInfo connection = context.connection();
        this.namesRack = !request.rackId().isEmpty();
        if (replicaId >= 0) {
            this.rack =
                    Optional.ofNullable(view.image().nodes().broker(replicaId)).flatMap(BrokerRegistration::rack);
        } else {
            this.rack = namesRack ? Optional.of(request.rackId()) : zones.rackOf(connection);
        }
        this.traffic = replicaId >= 0 || RangeReads.isOne(request) ? Traffic.REPLICATION : Traffic.CONSUME;
        this.isOfApplication = traffic == Traffic.CONSUME
                && replicaId == CONSUMER_ID
                && !connection.attachments().software().name().equals(OWN_SOFTWARE);
        this.suitsFollowers = isOfApplication
                && rack.isPresent()
                && context.apiVersion() >= FIRST_VERSION_WITH_RACK
                && ((namesRack && zones.hasSelector()) || returnsToLeader(connection.attachments()));
    }

    private static boolean returnsToLeader(Attachments connection) {
        return connection
                .get(Known.class, () -> new Known(ReturningClients.include(connection.software())))
                .returnsToLeader();
    }

    /** Returns the notes of the shard that owns a partition. */
    static Function<TopicPartition, Redirects> redirectsOf(Partitions partitions) {
        int notesMax = NOTES_MAX / partitions.shards().size();
        List<Redirects> ofShards = partitions.shards().stream()
                .map(shard -> new Redirects(notesMax))
                .toList();
        return name -> ofShards.get(partitions.ownerOf(name).index());
    }

    /** Called on the thread that handles the request. */
    ReplicaSelector selector(
            ClusterViews views, Supplier<Function<TopicPartition, Redirects>> redirects, Isolation isolation) {
        ConnectionInfo connection = context.connection();
        boolean mayUseFollowers = suitsFollowers && zones.redirectsConsumers();
        if (!mayUseFollowers && !hasLostRack()) {
            return ReplicaSelector.LEADER;
        }
        Redirects.Request request = connection
                .attachments()
                .get(Redirects.Consumer.class, Redirects.Consumer::new)
                .nextRequest(context.receivedAtMs());
        var reader = new RackAwareSelector.Reader(request, rack, namesRack, connection.listenerName(), isolation);
        return new RackAwareSelector(views, redirects.get(), reader);
    }

    /** True if the ranges have changed since an earlier request of the connection, and leave out its address. */
    private boolean hasLostRack() {
        return isOfApplication
                && rack.isEmpty()
                && context.connection()
                        .attachments()
                        .find(Redirects.Consumer.class)
                        .isPresent();
    }

    /** Counts the request and its response, before the response is sent. */
    void count(FetchAnswer<FetchedRecords> answer, FetchResponse response) {
        zones.count(traffic, rack, (long) context.requestBytes() + response.size(context.apiVersion()));
        if (isOfApplication) {
            long recordBytes = 0;
            for (FetchedRecords partition : answer.partitions()) {
                recordBytes += partition.recordsSizeInBytes();
            }
            zones.noteRead(context, rack, suitsFollowers, recordBytes);
        }
    }
}
