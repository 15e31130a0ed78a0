package io.ottla.broker.node.simulation;

import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchSnapshotResponse;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import io.ottla.wire.message.VoteResponse;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Flips single bits in the responses of a cluster's nodes, as a faulty network card does without TLS.
 *
 * <p>A node may trust a number that two responses in a row have told. So after a flip, a node gets the same field
 * intact for a few times, and its next flip hits another bit. The two responses may belong to different calls.
 */
final class BitFlips {
    private static final int FLIPPED_ONE_IN = 2;
    private static final int INTACT_AFTER_FLIP = 3;

    private static final int WRITES_WITHIN_MS = 15_000;

    private final SimulatedCluster cluster;

    /** The number of responses that stay intact after a flip. */
    private final Map<Subject, Integer> intactLeft = new HashMap<>();

    private final Map<Subject, Integer> lastBits = new HashMap<>();

    private int count;

    /** The responses about one partition to one address. */
    private record Subject(int receiver, String partition) {}

    BitFlips(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Flips bits in this way until the network is healed. */
    void begin(BitFlip next) {
        cluster.log().trace("the network begins to flip " + next);
        cluster.network().flipBits(next);
    }

    void beginAny(BitFlip.Traffic traffic) {
        begin(cluster.anyOf(BitFlip.harmless(traffic)));
    }

    /** Flips bits within the cluster. */
    void strike() {
        beginAny(cluster.anyOf(List.of(BitFlip.Traffic.REPLICATION, BitFlip.Traffic.RAFT)));
    }

    /** Flips bits while a node loses its power and returns. Returns the time until writes must go on. */
    int accident(SimulatedHost victim) {
        strike();
        cluster.run(cluster.random().nextInt(3_000));
        victim.losePower();
        cluster.run(cluster.random().nextInt(8_000));
        victim.start();
        cluster.run(3_000);
        return WRITES_WITHIN_MS;
    }

    /** The number of bits that were flipped so far. */
    int count() {
        return count;
    }

    /** Returns the bytes of a response as they reach the address {@code receiver}. */
    ByteBuffer pass(SentRequest request, BitFlip.Traffic traffic, int receiver, ByteBuffer bytes) {
        Optional<ApiMessage> response = flipOf(traffic).flatMap(any -> read(request, bytes.duplicate()));
        if (response.isEmpty()) {
            return bytes;
        }
        damage(traffic, receiver, response.get());
        ByteBuffer changed = ByteBuffer.allocate(response.get().size(request.version()));
        response.get().write(new WireWriter(changed), request.version());
        return changed.flip();
    }

    /** Changes a response on its way to the address {@code receiver}. The sender must not share its memory. */
    void damage(BitFlip.Traffic traffic, int receiver, ApiMessage response) {
        flipOf(traffic)
                .ifPresent(flip -> flip.field().placesIn(response).forEach((partition, places) -> {
                    Subject subject = new Subject(receiver, partition);
                    if (!places.isEmpty() && isDue(subject)) {
                        ResponseField.Place place = cluster.anyOf(places);
                        int any = flip.bits().any(place.bits(), cluster.random());
                        int bit = lastBits.merge(subject, any, (last, next) -> last.equals(next) ? next ^ 1 : next);
                        cluster.log()
                                .trace("address %d gets %s of %s with bit %d of %d flipped"
                                        .formatted(receiver, flip.field(), partition, bit, place.value()));
                        place.flip(bit);
                        count++;
                    }
                }));
    }

    private Optional<BitFlip> flipOf(BitFlip.Traffic traffic) {
        return cluster.network().flip().filter(flip -> flip.traffic() == traffic);
    }

    private boolean isDue(Subject subject) {
        int left = intactLeft.getOrDefault(subject, 0);
        boolean isDue = left == 0 && cluster.random().nextInt(FLIPPED_ONE_IN) == 0;
        intactLeft.put(subject, isDue ? INTACT_AFTER_FLIP : Math.max(0, left - 1));
        return isDue;
    }

    private static Optional<ApiMessage> read(SentRequest request, ByteBuffer bytes) {
        WireReader in = new WireReader(bytes);
        int version = request.version();
        return Optional.ofNullable(
                switch (request.api()) {
                    case FETCH -> FetchResponse.read(in, version);
                    case FETCH_SNAPSHOT -> FetchSnapshotResponse.read(in, version);
                    case VOTE -> VoteResponse.read(in, version);
                    case LIST_OFFSETS -> ListOffsetsResponse.read(in, version);
                    case OFFSET_FOR_LEADER_EPOCH -> OffsetForLeaderEpochResponse.read(in, version);
                    default -> null;
                });
    }
}
