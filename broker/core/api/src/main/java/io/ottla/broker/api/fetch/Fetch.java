package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchAnswer;
import io.ottla.broker.data.fetchsession.FetchContext;
import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.PartitionAlarm;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.RemoteRecords;
import io.ottla.broker.data.partition.TrafficProbe;
import io.ottla.broker.metrics.TopicTraffic;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * One fetch, from its session to its answer. Each shard owns some of the broker's partitions. The fetch belongs to its
 * home shard, which is the shard that keeps the session. The home shard sends messages to the shards that own the
 * fetched partitions.
 *
 * <pre>
 *   READ ──enough, urgent, or time is up──► CHARGE (where the reader has a quota) ──► answered
 *    ▲ │
 *    │ └──too little──► WAIT
 *    └──an alarm rings, a watch has enough, or time is up──┘
 * </pre>
 *
 * <p>Within a session, a fetch reads only the partitions that are due. Those at their end get an alarm, and sleep. The
 * fetch watches the others, on each shard that has some. Usually none is left, and one watch only keeps the deadline.
 *
 * <p>No shard sees the records of the others. So each shard watches for an equal share of the missing bytes. When the
 * sum is enough, at least one shard has reached its share, and its watch fires.
 *
 * <p>A read is urgent if waiting is useless for one of its partitions. For example, the partition has an error, or its
 * later records are in the next segment, which this read cannot reach. A read is also urgent if its answer lets a
 * follower raise the high watermark.
 *
 * <p>Records that are on their way from the disk or from tiered storage count like records that are not written yet, so
 * they hold up no other partition. A fetch that has nothing else waits for them beyond its own time: for remote ones, at
 * least for {@code remote.fetch.max.wait.ms}.
 */
final class Fetch {
    /** The default timeout of clients and followers. */
    private static final long OVERTIME_MS = 30_000;

    private final List<FetchShard> shards;
    private final Partitions partitions;
    private final Gather.Home home;
    private final ClusterViews views;

    private FetchContext context;
    private final FetchTerms terms;
    private final Reply reply;
    private final long startMs;
    private final List<FetchPartition> wanted = new ArrayList<>();
    /** The names of the {@code wanted} partitions, in the same order. */
    private final List<TopicPartition> names = new ArrayList<>();
    /** The alarms of the {@code wanted} partitions, in the same order. Each may be null. */
    private final List<PartitionAlarm> alarms = new ArrayList<>();
    /** The errors of partitions that cannot be read. */
    private final List<FetchedRecords> unknown = new ArrayList<>();

    private final List<FetchWatch> watches = new ArrayList<>();
    /** The end of the wait for records, in {@link ShardTurn#steadyMs} of the home shard. */
    private long deadlineMs;

    /** The number of the current round, from 0 on. A round is one read and the wait after it. */
    private int round;

    private boolean timeIsUp;

    /** True once the client's wait is over. From then on, the fetch waits only for its first records from disk. */
    private boolean isInOvertime;

    /** True if the next read is the last, and must bring the cold records. */
    private boolean needsColdRecords;
    /** True while {@link #read} runs. The home shard's partitions cannot change during this call. */
    private boolean reading;

    /** Receives the outcome. One of the methods is called, once. */
    interface Reply {
        /** @param throttleTimeMs how long the client is throttled; unless it is 0, the answer has no records */
        void fetched(FetchAnswer<FetchedRecords> answer, int throttleTimeMs);

        void failed(Throwable cause);
    }

    Fetch(FetchSources sources, Gather.Home home, FetchContext context, FetchTerms terms, Reply reply) {
        this.partitions = sources.partitions();
        this.shards = sources.shards();
        this.home = home;
        this.views = sources.views();
        this.context = context;
        this.terms = terms;
        this.reply = reply;
        this.startMs = home.turn().steadyMs();
        // A client with a larger minimum has chosen to wait.
        long waitMsMax = terms.minBytes() <= 1 ? context.waitMsMax(startMs) : Long.MAX_VALUE;
        this.deadlineMs = startMs + Math.clamp(terms.maxWaitMs(), 0, waitMsMax);
    }

    void start() {
        choose();
        if (terms.isUse()) {
            noteUses();
        }
        if (wanted.isEmpty() && !context.hasSleepers() && !awaitsNewTopics()) {
            answer(List.of());
        } else {
            read();
        }
    }

    /** True if a follower has heard of a partition before this broker. Its producers will soon wait for the follower. */
    private boolean awaitsNewTopics() {
        return !unknown.isEmpty() && terms.fromFollower() && context instanceof FetchContext.Incremental;
    }

    /** Looks up the partitions to read. */
    private void choose() {
        ClusterView view = views.current();
        wanted.clear();
        names.clear();
        alarms.clear();
        unknown.clear();
        // Successive partitions are mostly of one topic, and share one question to the authorizer.
        String allowed = null;
        for (FetchPartition asked : context.partitions()) {
            String topic = asked.topicName();
            int partition = asked.target().partition();
            if (topic == null) {
                unknown.add(FetchedRecords.failed(asked.target(), terms.errorOfUnknownId()));
            } else if (!topic.equals(allowed) && !terms.mayRead(topic)) {
                unknown.add(FetchedRecords.failed(asked.target(), ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            } else if (!view.has(topic, partition)) {
                unknown.add(FetchedRecords.failed(asked.target(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
            } else {
                allowed = topic;
                TopicPartition name = new TopicPartition(topic, partition);
                wanted.add(asked);
                names.add(name);
                alarms.add(context.alarmOf(asked.target(), partitions.wiringOf(name)));
            }
        }
    }

    /**
     * Ends the wait for records. A fetch that is still reading is answered as soon as it has read. Called on the home
     * shard when a follower has already sent its next request.
     */
    void endWait() {
        isInOvertime = true;
        timeIsUp = true;
        if (!watches.isEmpty()) {
            fired(round, true);
        }
    }

    private void read() {
        reading = true;
        if (wanted.isEmpty()) {
            evaluate(List.of());
        } else {
            readWanted();
        }
        reading = false;
    }

    /**
     * True if the fetch has one partition, and no follower can add another. Other replicas' range reads rely on this: they take
     * an answer without records for a lack of them.
     */
    private boolean awaitsDisk() {
        return wanted.size() == 1
                && !context.hasSleepers()
                && (!terms.fromFollower() || context instanceof FetchContext.Sessionless);
    }

    private void readWanted() {
        boolean awaitsDisk = needsColdRecords || awaitsDisk();
        Gather.startAt(
                home,
                names,
                partitions::ownerOf,
                (turn, part) -> {
                    FetchShard owner = shards.get(part.shard().index());
                    ShardFetch reader =
                            round == 0 ? ShardFetch.first(owner, terms, turn) : ShardFetch.later(owner, terms);
                    var shared = new FetchPart.Round(reader, part, owner, awaitsDisk, turn);
                    for (int i = 0; i < part.size(); i++) {
                        int place = part.place(i);
                        FetchPartition asked = wanted.get(place);
                        owner.coldReads()
                                .read(
                                        names.get(place),
                                        asked.fetchOffset(),
                                        reader.wantedBytes(asked),
                                        turn,
                                        new FetchPart(shared, asked, names.get(place), alarms.get(place), place));
                    }
                },
                new Gather.Ending<>(this::evaluate, this::brokenDown, reply::failed));
    }

    private FetchedRecords brokenDown(int place) {
        return FetchedRecords.failed(wanted.get(place).target(), ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    private void evaluate(List<FetchedRecords> fetched) {
        long bytes = 0;
        int partitionsFound = 0;
        boolean urgent = false;
        boolean isAnyLoading = false;
        boolean isAnyPending = false;
        for (FetchedRecords partition : fetched) {
            bytes += partition.recordsSizeInBytes();
            partitionsFound += partition.recordsSizeInBytes() > 0 ? 1 : 0;
            urgent |= partition.exhausted();
            isAnyLoading |= partition.throttling() == Throttling.LOADING;
            isAnyPending |= partition.throttling() == Throttling.REMOTE_PENDING;
            if (partition.isWithheld()) {
                deadlineMs = Math.min(deadlineMs, home.turn().steadyMs() + LeaderThrottle.RETRY_MS);
            }
        }
        int minBytes = terms.minBytes();
        if (isAnyPending && bytes == 0) {
            minBytes = Math.max(1, minBytes);
            deadlineMs = Math.max(deadlineMs, startMs + remote().fetchWaitMs());
        }
        timeIsUp |= home.turn().steadyMs() >= deadlineMs;
        if (isAnyLoading && bytes == 0) {
            if ((timeIsUp || minBytes <= 0) && !isInOvertime) {
                isInOvertime = true;
                timeIsUp = false;
                deadlineMs = home.turn().steadyMs() + OVERTIME_MS;
            }
            minBytes = isInOvertime ? 1 : minBytes;
        } else {
            urgent |= isInOvertime;
        }
        urgent |= timeIsUp;
        if (urgent && isAnyLoading && bytes == 0 && !terms.fromFollower()) {
            // Mirrors and backups take answers without any records for a gap at the log's end.
            needsColdRecords = true;
            fired(round, true);
        } else if (urgent || partitionsFound >= FetchBudget.PARTITIONS_MAX || bytes >= minBytes) {
            charge(FetchBudget.fit(wanted, fetched, terms.maxBytes()));
        } else {
            fetched.forEach(FetchedRecords::release);
            watch(fetched, minBytes - bytes, isAnyLoading);
        }
    }

    private RemoteRecords remote() {
        return shards.get(home.shard().index()).coldReads().sources().remote();
    }

    private void watch(List<FetchedRecords> fetched, long missingBytes, boolean isAnyLoading) {
        for (int place = 0; place < wanted.size(); place++) {
            FetchedRecords found = fetched.get(place);
            // A watch would find cold records at once. They get their turn when a load has ended.
            boolean isQueued = isAnyLoading && found.throttling() == Throttling.COLD;
            if (!isQueued && (alarms.get(place) == null || !found.atEnd())) {
                watchOf(partitions.ownerOf(names.get(place))).add(names.get(place), wanted.get(place), found);
            }
        }
        if (awaitsNewTopics()) {
            watchOf(home.shard()).addAll();
        } else if (watches.isEmpty()) {
            watchOf(home.shard());
        }
        List<FetchWatch> all = List.copyOf(watches);
        long share = Math.ceilDiv(missingBytes, all.size());
        long timeOfDayMs = deadlineByTimeOfDay();
        int current = round;
        for (FetchWatch watch : all) {
            // A watch that finds enough at once begins the next round.
            if (round == current) {
                watch.begin(share, timeOfDayMs, home, reading);
            }
        }
        if (round == current) {
            context.await(fetched, home, () -> fired(current, false));
        }
    }

    private long deadlineByTimeOfDay() {
        return home.turn().nowMs() + deadlineMs - home.turn().steadyMs();
    }

    private FetchWatch watchOf(Shard owner) {
        for (FetchWatch watch : watches) {
            if (watch.shard() == owner) {
                return watch;
            }
        }
        int current = round;
        FetchWatch watch = new FetchWatch(shards.get(owner.index()), terms, timeUp -> fired(current, timeUp));
        watches.add(watch);
        return watch;
    }

    /** Called on the home shard when a watch has fired, or an alarm has rung. Calls for earlier rounds are ignored. */
    private void fired(int ofRound, boolean timeUp) {
        if (ofRound != round) {
            return;
        }
        round++;
        timeIsUp |= timeUp;
        List<FetchWatch> over = List.copyOf(watches);
        watches.clear();
        over.forEach(watch -> watch.end(home));
        FetchContext before = context;
        context = context.afterWait(views.current()::nameOf);
        // The client may also have lost its rights while it waited.
        if (context != before || !terms.access().isUnlimited()) {
            int refusedBefore = unknown.size();
            choose();
            timeIsUp |= unknown.size() > refusedBefore;
        }
        read();
    }

    private void charge(List<FetchedRecords> fetched) {
        if (terms.fromFollower()) {
            fetched.replaceAll(partition -> terms.throttle()
                    .charge(partition, terms.follower(), home.turn().nowMs()));
        }
        long bytes = 0;
        for (FetchedRecords partition : fetched) {
            bytes += partition.recordsSizeInBytes();
        }
        if (bytes == 0 || terms.quota() == FetchQuota.NONE) {
            answer(fetched);
        } else {
            terms.quota().charge(bytes, throttleTimeMs -> goHome(new Charged(fetched, throttleTimeMs)));
        }
    }

    private void goHome(Charged charged) {
        try {
            home.shard().send(charged);
        } catch (ShardOverloadedException overloaded) {
            charged.failed(overloaded);
        }
    }

    /** Brings records back to the home shard after they were charged to the quota. */
    private final class Charged implements ShardMessage {
        private final List<FetchedRecords> fetched;
        private final int throttleTimeMs;
        private boolean delivered;

        private Charged(List<FetchedRecords> fetched, int throttleTimeMs) {
            this.fetched = fetched;
            this.throttleTimeMs = throttleTimeMs;
        }

        @Override
        public void deliver(ShardTurn turn) {
            delivered = true;
            if (throttleTimeMs == 0) {
                answer(fetched);
            } else {
                fetched.forEach(FetchedRecords::release);
                reply.fetched(context.answerWithNothing(), throttleTimeMs);
            }
        }

        @Override
        public void failed(Throwable cause) {
            if (!delivered) {
                fetched.forEach(FetchedRecords::release);
            }
            reply.failed(cause);
        }
    }

    private void answer(List<FetchedRecords> fetched) {
        List<FetchedRecords> all = new ArrayList<>(fetched);
        all.addAll(unknown);
        FetchAnswer<FetchedRecords> answer = context.answer(all, home.turn().steadyMs());
        if (answer.error() != ErrorCode.NONE) {
            fetched.forEach(FetchedRecords::release);
        } else {
            count(fetched);
        }
        reply.fetched(answer, 0);
    }

    /** A consumer that waits for records uses the topic too. Its session reads all partitions every few seconds. */
    private void noteUses() {
        String noted = null;
        for (TopicPartition name : names) {
            if (!name.topic().equals(noted)) {
                noted = name.topic();
                partitions.uses().read(noted, home.turn().nowMs());
            }
        }
    }

    private void count(List<FetchedRecords> fetched) {
        TopicTraffic traffic = terms.fromFollower() ? null : partitions.traffic();
        TrafficProbe probe = partitions.probe();
        for (int place = 0; place < fetched.size(); place++) {
            int bytes = fetched.get(place).recordsSizeInBytes();
            String topic = names.get(place).topic();
            fetched.get(place).countAsSent();
            probe.fetched(topic, fetched.get(place).error(), bytes, terms.fromFollower());
            if (fetched.get(place).throttling() == Throttling.REMOTE) {
                remote().charge(bytes);
            }
            if (traffic != null && bytes > 0) {
                traffic.read(topic, bytes);
            }
        }
    }
}
