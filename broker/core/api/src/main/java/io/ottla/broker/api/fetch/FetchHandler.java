package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchAnswer;
import io.ottla.broker.data.fetchsession.FetchContext;
import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.FetchSessionCache;
import io.ottla.broker.data.fetchsession.FetchSessionRequest;
import io.ottla.broker.data.fetchsession.FetchTarget;
import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.follow.lane.FetchChecksum;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.data.replica.ReplicaBrokers;
import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.shard.NextStep;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.SchemasTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Fetch, versions 4 to 18: long polling, sessions (KIP-227), isolation levels, truncation detection (KIP-595) and hints
 * about leaders (KIP-951). Records are sent as they are stored, whatever the version. A client over its quota gets no
 * records and is throttled (KIP-219). A quota of bytes counts only the records in a response.
 *
 * <p>Followers read to the log's end. Each fetch tells the leader how far the follower is. A follower that knows an old
 * high watermark gets its answer at once (KIP-1166). Other fetches may wait for new records. A follower ends this wait
 * by sending another request on the connection, for example when it has to copy more partitions.
 *
 * <p>Consumers may read from followers too, up to the high watermark that the follower knows. The
 * {@link RackAwareSelector} sends them to a replica in their own rack (KIP-392).
 *
 * <p>Each {@link Shard} owns some partitions and some sessions. A request is handled on its home shard. This is the
 * shard that owns the request's session. Without a session, it is the shard of the first partition.
 */
public final class FetchHandler implements ApiHandler<FetchRequest, FetchResponse> {
    private static final int FIRST_VERSION_BY_TOPIC_ID = 13;
    private static final int FIRST_VERSION_WITH_REPLICA_STATE = 15;

    private final Partitions partitions;
    private final ClusterViews views;
    private final FetchSources sources;
    private final int maxBytes;
    private final ClientQuotas quotas;
    private final LeaderThrottle throttle;
    private final List<FetchSessionCache> sessions;
    private final Lazy<Function<TopicPartition, Redirects>> redirects;

    /**
     * @param maxBytes {@code fetch.max.bytes}: the most that one response contains
     * @param sessions a cache for each shard
     */
    public FetchHandler(
            Partitions partitions,
            ClusterViews views,
            ClientQuotas quotas,
            int maxBytes,
            List<FetchSessionCache> sessions) {
        this.partitions = partitions;
        this.views = views;
        this.sources = FetchSources.of(partitions, views);
        this.quotas = quotas;
        this.throttle = new LeaderThrottle(views);
        this.maxBytes = maxBytes;
        this.redirects = new Lazy<>(() -> ZoneFetch.redirectsOf(partitions));
        this.sessions = sessions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.FETCH;
    }

    /**
     * Lets every request pass. {@link Fetch} checks the rights for each topic, since a session may have topics that the
     * request does not name.
     */
    @Override
    public Permit<FetchRequest, FetchResponse> permit(RequestContext context, FetchRequest request) {
        return Permit.whole();
    }

    @Override
    public ErrorCode refusal(FetchRequest request) {
        if (FetchChecksum.isWrong(request)) {
            return ErrorCode.CORRUPT_MESSAGE;
        }
        return Isolation.isLevel(request.isolationLevel()) ? ErrorCode.NONE : ErrorCode.UNKNOWN_SERVER_ERROR;
    }

    /** Followers have no request quota, because producers with acks=all wait for them. */
    @Override
    public boolean isThrottled(RequestContext context, FetchRequest request) {
        return Math.max(request.replicaId(), request.replicaState().replicaId()) < 0
                || !context.access().sees(Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(RequestContext context, FetchRequest request, Responder<FetchResponse> responder) {
        ClusterView view = views.current();
        boolean hasState = context.apiVersion() >= FIRST_VERSION_WITH_REPLICA_STATE;
        int replicaId = hasState ? request.replicaState().replicaId() : request.replicaId();
        FetchSessionRequest session = sessionRequest(context.apiVersion(), request, replicaId, view);
        Optional<ZoneFetch> zone = partitions.zones().isEmpty() || OwnCall.made(context)
                ? Optional.empty()
                : Optional.of(new ZoneFetch(partitions.zones().orElseThrow(), view, context, request, replicaId));
        FetchTerms terms;
        if (replicaId >= 0) {
            long brokerEpoch = hasState ? request.replicaState().replicaEpoch() : ReplicaBrokers.NO_EPOCH;
            terms = termsOfReplica(context, request, new FollowerId(replicaId, brokerEpoch));
        } else if (RangeReads.isOne(request)) {
            terms = termsOfReplica(context, request, null);
        } else {
            terms = termsOfClient(context, request, !isOfRegistry(context, session), zone);
        }
        if (terms.fromFollower() && context.access().waits()) {
            // The shard gets the same answer without waiting.
            boolean unused = context.access().may(Operation.CLUSTER_ACTION);
        }
        Opening opening = new Opening(context, session, terms, responder, FetchChecksum.isIn(request), zone);
        Shard home = homeOf(session);
        home.send(opening);
        Runnable endWait = () -> home.sendEvenIfFull(turn -> opening.endWait());
        responder.whenHeapIsNeeded(endWait);
        if (replicaId >= 0) {
            responder.whenNextArrives(endWait);
        }
    }

    /**
     * Quotas and {@code fetch.max.bytes} do not apply to replicas, since producers wait for them.
     *
     * @param follower null for a repair
     */
    private FetchTerms termsOfReplica(RequestContext context, FetchRequest request, FollowerId follower) {
        return new FetchTerms(
                follower,
                follower == null ? ReplicaSelector.LEADER : null,
                Isolation.LOG_END,
                Set.of(),
                request.maxBytes(),
                request.minBytes(),
                request.maxWaitMs(),
                FetchQuota.NONE,
                throttle,
                context.access(),
                false);
    }

    /** True if a broker reads the registry's topic. Busy consumers that share its quota would stop the registry. */
    private static boolean isOfRegistry(RequestContext context, FetchSessionRequest session) {
        return session.epoch() == FetchSessionRequest.FINAL_EPOCH
                && session.partitions().size() == 1
                && SchemasTopic.NAME.equals(session.partitions().getFirst().topicName())
                && context.access().sees(Operation.CLUSTER_ACTION);
    }

    private FetchTerms termsOfClient(
            RequestContext context, FetchRequest request, boolean hasQuota, Optional<ZoneFetch> zone) {
        Optional<ClientQuotas.Account> account = hasQuota ? quotas.ofReader(context) : Optional.empty();
        int responseBytesMax = Math.min(
                Math.min(request.maxBytes(), maxBytes),
                account.map(ClientQuotas.Account::burstBytes).orElse(Integer.MAX_VALUE));
        Isolation isolation = Isolation.ofConsumer(request.isolationLevel());
        return new FetchTerms(
                null,
                selectorFor(context, zone, isolation),
                isolation,
                withWaiting(context, request, isolation),
                responseBytesMax,
                Math.min(request.minBytes(), responseBytesMax),
                request.maxWaitMs(),
                hasQuota ? quotaOf(context, account) : FetchQuota.NONE,
                throttle,
                context.access(),
                isApplication(context));
    }

    /** The console, the commands and the brokers' own look-ups share one client id. */
    private static boolean isApplication(RequestContext context) {
        return !OwnCall.made(context) && !RequestErrors.isOfConsoleOrCommand(context.clientId());
    }

    private static Set<Uuid> withWaiting(RequestContext context, FetchRequest request, Isolation isolation) {
        boolean isGiven = WaitingRecords.areAskedFor(request.unknownTaggedFields())
                && isolation == Isolation.HIGH_WATERMARK
                && context.access().sees(Operation.DESCRIBE_CONFIGS);
        return isGiven ? WaitingRecords.topicsIn(request) : Set.of();
    }

    private ReplicaSelector selectorFor(RequestContext context, Optional<ZoneFetch> zone, Isolation isolation) {
        if (context.apiVersion() < ZoneFetch.FIRST_VERSION_WITH_RACK) {
            return null;
        }
        return zone.isPresent() ? zone.get().selector(views, redirects, isolation) : ReplicaSelector.LEADER;
    }

    /** A client over its request quota gets no records. Its byte quota is then not charged. */
    private FetchQuota quotaOf(RequestContext context, Optional<ClientQuotas.Account> account) {
        FetchQuota ofBytes = account.<FetchQuota>map(payer -> payer::charge).orElse(FetchQuota.NONE);
        if (!quotas.isSet()) {
            return ofBytes;
        }
        return (bytes, throttleTimeMs) -> quotas.throttled(context, forTimeMs -> {
            if (forTimeMs > 0) {
                throttleTimeMs.accept(forTimeMs);
            } else {
                ofBytes.charge(bytes, throttleTimeMs);
            }
        });
    }

    private FetchSessionRequest sessionRequest(int version, FetchRequest request, int replicaId, ClusterView view) {
        boolean byId = version >= FIRST_VERSION_BY_TOPIC_ID;
        List<FetchPartition> wanted = new ArrayList<>();
        for (FetchRequest.FetchTopic topic : request.topics()) {
            String name = byId ? view.nameOf(topic.topicId()) : topic.topic();
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                FetchTarget target = byId
                        ? FetchTarget.byId(topic.topicId(), partition.partition())
                        : FetchTarget.byName(topic.topic(), partition.partition());
                wanted.add(new FetchPartition(
                        target,
                        name,
                        // Only Fetch takes each negative number for "no epoch".
                        Math.max(-1, partition.currentLeaderEpoch()),
                        partition.fetchOffset(),
                        partition.lastFetchedEpoch(),
                        partition.logStartOffset(),
                        partition.partitionMaxBytes(),
                        partition.highWatermark()));
            }
        }
        List<FetchTarget> forgotten = new ArrayList<>();
        for (FetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                forgotten.add(
                        byId
                                ? FetchTarget.byId(topic.topicId(), partition)
                                : FetchTarget.byName(topic.topic(), partition));
            }
        }
        return new FetchSessionRequest(
                request.sessionId(), request.sessionEpoch(), byId, replicaId >= 0, wanted, forgotten);
    }

    private Shard homeOf(FetchSessionRequest session) {
        List<Shard> shards = partitions.shards();
        if (session.sessionId() != FetchSessionRequest.NO_SESSION_ID) {
            return shards.get(FetchSessionCache.IdRange.owner(session.sessionId(), shards.size()));
        }
        for (FetchPartition wanted : session.partitions()) {
            if (wanted.topicName() != null) {
                return partitions.ownerOf(
                        new TopicPartition(wanted.topicName(), wanted.target().partition()));
            }
        }
        return shards.getFirst();
    }

    /** Brings a request to its home shard. */
    private final class Opening implements ShardMessage {
        private final RequestContext context;
        private final FetchSessionRequest session;
        private final FetchTerms terms;
        private final Responder<FetchResponse> responder;
        private final boolean wantsChecksum;
        private final Optional<ZoneFetch> zone;
        /** Null until the fetch has begun; stays null if the request fails before that. */
        private Fetch fetch;

        private Opening(
                RequestContext context,
                FetchSessionRequest session,
                FetchTerms terms,
                Responder<FetchResponse> responder,
                boolean wantsChecksum,
                Optional<ZoneFetch> zone) {
            this.zone = zone;
            this.wantsChecksum = wantsChecksum;
            this.context = context;
            this.session = session;
            this.terms = terms;
            this.responder = responder;
        }

        @Override
        public void deliver(ShardTurn turn) {
            Shard home = homeOf(session);
            ClusterView view = views.current();
            FetchSessionCache cache = sessions.get(home.index());
            cache.noteAcls(view.image().security().acls());
            FetchContext placed = cache.place(session, view::nameOf, turn.steadyMs());
            if (context.access().waits() && !terms.fromFollower()) {
                // A plug-in does not tell when its answers change, and a fetch that waits cannot ask it.
                askAndRun(home, placed.withAll(view::nameOf));
            } else {
                run(new Gather.Home(home, turn), placed);
            }
        }

        /** Asks for the rights to the session's topics outside the shard. The fetch then finds the answers. */
        private void askAndRun(Shard home, FetchContext placed) {
            List<String> topics = placed.partitions().stream()
                    .map(FetchPartition::topicName)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            context.access()
                    .run(
                            () -> {
                                topics.forEach(terms::mayRead);
                                home.send(new NextStep(turn -> run(new Gather.Home(home, turn), placed), this::failed));
                            },
                            this::failed);
        }

        private void run(Gather.Home home, FetchContext placed) {
            FetchAnswers answers = new FetchAnswers(
                    views, context.apiVersion(), context.connection().listenerName());
            Fetch.Reply reply = new Fetch.Reply() {
                @Override
                public void fetched(FetchAnswer<FetchedRecords> answer, int throttleTimeMs) {
                    FetchResponse response = answers.response(answer).throttleTimeMs(throttleTimeMs);
                    if (!terms.withWaiting().isEmpty()) {
                        response.unknownTaggedFields(WaitingRecords.ofResponse(true));
                    }
                    if (wantsChecksum) {
                        FetchChecksum.addTo(response);
                    }
                    if (zone.isPresent()) {
                        zone.get().count(answer, response);
                    }
                    quotas.throttledReaders().note(context, throttleTimeMs);
                    responder.sendThrottled(response, throttleTimeMs);
                }

                @Override
                public void failed(Throwable cause) {
                    responder.fail(cause);
                }
            };
            fetch = new Fetch(sources, home, placed, terms, reply);
            fetch.start();
        }

        private void endWait() {
            if (fetch != null) {
                fetch.endWait();
            }
        }

        @Override
        public void failed(Throwable cause) {
            responder.fail(cause);
        }
    }

    @Override
    public Optional<FetchResponse> failure(RequestContext context, FetchRequest request, ErrorCode error) {
        return Optional.of(FetchAnswers.refusal(request, context.apiVersion(), error));
    }
}
