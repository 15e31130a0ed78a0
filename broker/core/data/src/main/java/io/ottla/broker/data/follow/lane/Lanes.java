package io.ottla.broker.data.follow.lane;

import io.ottla.broker.peer.FetchShares;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/** All lanes of a broker. Each is made at its first use. Any thread may use this class. */
public final class Lanes implements AutoCloseable {
    private volatile LaneLimits limits;
    private final IdleWait idle;
    private final Resources own;
    private final Resources ofCatchUp;
    private final Function<PeerLoop, LeaderCalls> connect;
    private final Map<Integer, LaneCount> counts = new ConcurrentHashMap<>();
    private final Map<Key, Lane> lanes = new ConcurrentHashMap<>();
    /** The number of shards that fetch from a leader, if any do. */
    private final Map<Integer, Integer> sessions = new ConcurrentHashMap<>();

    /** The lanes with the same index share a loop. */
    private final Map<Integer, Connections> connections = new ConcurrentHashMap<>();

    /** Null until it is asked for. */
    private final AtomicReference<Lanes> catchUp = new AtomicReference<>();

    private volatile boolean isClosed;

    private record Key(int leader, int index) {}

    record Connections(PeerLoop loop, LeaderCalls calls) {}

    /**
     * The threads and the memory of one kind of lanes.
     *
     * @param loops takes the index of a lane
     */
    public record Resources(IntFunction<PeerLoop> loops, FetchShares memory) {}

    /** @param connect returns new connections */
    public Lanes(
            LaneLimits limits,
            IdleWait idle,
            Resources own,
            Resources ofCatchUp,
            Function<PeerLoop, LeaderCalls> connect) {
        this.limits = limits;
        this.idle = idle;
        this.own = own;
        this.ofCatchUp = ofCatchUp;
        this.connect = connect;
    }

    /** The lanes for replicas that catch up. */
    public Lanes forCatchUp() {
        Lanes apart = catchUp.updateAndGet(
                made -> made != null ? made : new Lanes(limits.forCatchUp(), idle, ofCatchUp, ofCatchUp, connect));
        if (isClosed) {
            apart.close();
        }
        return apart;
    }

    /** Called once for a shard and a leader. */
    public Seat newSeat(int shard, int leader) {
        return new Seat(shard, leader);
    }

    /** Applies a new value of {@code num.replica.fetchers}. Called by one thread at a time. */
    public void useAtLeast(int fetchers) {
        LaneLimits before = limits;
        limits = before.withFetchers(fetchers);
    }

    /** The highest number of lanes to one leader. */
    public int widest() {
        return counts.values().stream().mapToInt(LaneCount::get).max().orElse(0);
    }

    private boolean catchesUpWith(int leader) {
        Lanes apart = catchUp.get();
        return apart != null && apart.sessions.containsKey(leader);
    }

    private Connections connectionsOf(int index) {
        Connections found = connections.computeIfAbsent(index, any -> {
            PeerLoop loop = own.loops().apply(index);
            return new Connections(loop, connect.apply(loop));
        });
        if (isClosed) {
            found.calls().peers().close();
        }
        return found;
    }

    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(catchUp.get()).ifPresent(Lanes::close);
        connections.values().forEach(each -> each.calls().peers().close());
    }

    /** A shard's way to a leader. It changes its lane only between two fetches. Owned by the shard. */
    public final class Seat {
        private final int shard;
        private final int leader;
        private final LaneCount count;
        private int index;
        private Lane lane;
        private boolean hasSession;

        private Seat(int shard, int leader) {
            this.shard = shard;
            this.leader = leader;
            this.count = counts.computeIfAbsent(leader, any -> new LaneCount(() -> limits));
            take(shard % count.get());
        }

        private void take(int next) {
            Connections shared = connectionsOf(next);
            index = next;
            lane = lanes.computeIfAbsent(
                    new Key(leader, next),
                    any -> new Lane(leader, shared, own.memory(), count, idle, () -> catchesUpWith(leader)));
        }

        /**
         * Frees the shard's last answer, and fetches.
         *
         * @param then runs on any thread
         */
        public void fetch(FetchRequest request, Consumer<Outcome<FetchResponse>> then) {
            int due = shard % count.get();
            if (due != index) {
                leave();
                take(due);
            }
            if (!hasSession) {
                hasSession = true;
                sessions.merge(leader, 1, Integer::sum);
            }
            lane.fetch(shard, request, then);
        }

        public void endWait() {
            lane.endWait(shard);
        }

        /** Frees the shard's last answer, and ends its session. No fetch may be open. */
        public void leave() {
            if (hasSession) {
                hasSession = false;
                sessions.computeIfPresent(leader, (id, shards) -> shards > 1 ? shards - 1 : null);
            }
            lane.leave(shard);
        }

        /** The lane's connection, for other requests than fetches. */
        public LeaderCalls calls() {
            return lane.calls();
        }
    }
}
