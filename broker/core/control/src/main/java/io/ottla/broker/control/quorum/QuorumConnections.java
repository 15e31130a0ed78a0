package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PortWatches;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.quorum.Confirmation;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.quorum.Reply;
import io.ottla.controller.quorum.VoteMessages;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.VersionRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections from this member of the quorum to the other members. Any thread may use them. */
public final class QuorumConnections implements QuorumNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumConnections.class);

    private final PeerCalls peers;
    private final InboundRequests inbound;
    private final String listener;
    private final int requestMs;
    private final LongSupplier steadyMs;
    private final MovedVoters moved;
    private final Optional<LeaderWatch> leaderWatch;

    /** The last problem at each address, so that it is logged once. Used on the event loop only. */
    private final Map<PeerAddress, String> problems = new HashMap<>();

    /**
     * The nodes that cannot become voters, because this node does not reach them. They ask again every two seconds, but
     * each is logged only once.
     */
    private final Set<ReplicaKey> unreachable = ConcurrentHashMap.newKeySet();

    private volatile QuorumMember member;

    /** The end of this node's log, as its latest fetch or request for a vote has told it. */
    private volatile OffsetAndEpoch toldLogEnd;

    /**
     * Creates the connections of one node, and opens none yet.
     *
     * @param inbound keeps the requests of other nodes until this node answers
     * @param steadyMs a clock that never jumps
     * @param ports watches the port of the leader; empty if only a timeout tells of its end
     */
    public QuorumConnections(
            PeerCalls peers,
            InboundRequests inbound,
            QuorumRoute route,
            LongSupplier steadyMs,
            Optional<PortWatches> ports) {
        this.peers = peers;
        this.inbound = inbound;
        this.listener = route.listener();
        this.requestMs = route.requestMs();
        this.steadyMs = steadyMs;
        this.moved = new MovedVoters(peers, route.bootstrapServers());
        this.leaderWatch = ports.map(LeaderWatch::new);
    }

    /** Ends the watch of the leader. Called when the controller has stopped. */
    public void disconnect() {
        leaderWatch.ifPresent(LeaderWatch::close);
    }

    @Override
    public void connect(QuorumMember core) {
        member = core;
        inbound.connect(core);
    }

    @Override
    public void send(Envelope message, List<Voter.Endpoint> endpoints) {
        switch (message.message()) {
            case RaftMessage.Answer answer -> inbound.answer(message.correlation(), answer);
            case RaftMessage.Request request -> ask(message, request, endpoints);
        }
    }

    @Override
    public void askKRaftVersions(Voter voter) {
        Optional<PeerAddress> address =
                address(voter.endpoints()).map(place -> ofNode(voter.key().id(), place));
        if (address.isEmpty()) {
            // The request to add this voter may contain only the address of another controller listener.
            isUnreachable(voter, "it has no address for the listener " + listener);
            member.reached(voter.key(), Optional.empty());
            return;
        }
        peers.call(address.get(), KRaftVersionsCall.of(requestMs), outcome -> {
            if (outcome instanceof Outcome.Answered<VersionRange>) {
                unreachable.remove(voter.key());
            } else {
                isUnreachable(
                        voter,
                        "it does not respond at " + address.get()
                                + ", the address of its controller listener. Check its advertised.listeners");
            }
            member.reached(
                    voter.key(),
                    outcome instanceof Outcome.Answered<VersionRange> answered
                            ? Optional.of(answered.response())
                            : Optional.empty());
        });
    }

    private void isUnreachable(Voter voter, String why) {
        if (unreachable.add(voter.key())) {
            LOG.warn("Node {} cannot become a voter, since {}", voter.key().id(), why);
        }
    }

    private Optional<PeerAddress> address(List<Voter.Endpoint> endpoints) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.name().equals(listener))
                .map(endpoint -> new PeerAddress(endpoint.host(), endpoint.port()))
                .findFirst();
    }

    @Override
    public void ask(VoterChange change, int leader, List<Voter.Endpoint> endpoints) {
        // The caller repeats its request until the log has the change.
        addressOf(leader, endpoints)
                .ifPresent(address -> peers.call(address, VoterCalls.of(quorum(), change, requestMs), outcome -> {
                    if (outcome instanceof Outcome.Answered<ApiError> answered) {
                        member.answered(change, answered.response());
                    }
                }));
    }

    /**
     * Returns the address of a controller. An address at which it was found, or reported as the leader, comes first.
     * Otherwise it comes from the voters that this node knows. Static voters are in the settings, and other voters in
     * the log. The log may have an older address.
     */
    public Optional<PeerAddress> addressOf(int controller) {
        return addressOf(
                controller,
                inbound.quorum(listener)
                        .voters()
                        .voter(controller)
                        .map(Voter::endpoints)
                        .orElse(List.of()));
    }

    private Optional<PeerAddress> addressOf(int node, List<Voter.Endpoint> endpoints) {
        if (node == Envelope.ANY_NODE) {
            return address(endpoints);
        }
        return moved.addressOf(node)
                .or(() -> inbound.foundLeader().addressOf(node))
                .or(() -> address(endpoints))
                .map(place -> ofNode(node, place));
    }

    private PeerAddress ofNode(int node, PeerAddress place) {
        return place.ofNode(inbound.quorum(listener).clusterId(), node);
    }

    /**
     * The quorum with the voters that the controller knows. A request for a vote needs them, since it names the data
     * folder of the node that is asked. A node that has lost its folder must not vote. {@link #inbound} gets the voters
     * only after the controller is open, which may be too late for the first request.
     */
    private KnownQuorum quorum() {
        KnownQuorum known = inbound.quorum(listener);
        return KnownQuorum.of(known.clusterId(), known.self(), listener, member.quorum());
    }

    private void ask(Envelope message, RaftMessage.Request request, List<Voter.Endpoint> endpoints) {
        Optional<PeerAddress> address = addressOf(message.peer(), endpoints);
        if (address.isEmpty()) {
            member.failed(message.peer(), message.correlation());
            return;
        }
        PeerAddress node = address.get();
        logEndIn(request).ifPresent(end -> toldLogEnd = end);
        if (request instanceof RaftMessage.Fetch && message.peer() != Envelope.ANY_NODE) {
            leaderWatch.ifPresent(watch -> watch.follow(node, member));
        }
        PeerCall<Reply> call = QuorumCalls.of(quorum(), message.peer(), request, inbound.foundLeader(), requestMs);
        call(message, node, call, Optional.empty());
    }

    private static Optional<OffsetAndEpoch> logEndIn(RaftMessage message) {
        if (message instanceof RaftMessage.Vote vote) {
            return Optional.of(vote.logEnd());
        }
        return message instanceof RaftMessage.Fetch fetch ? Optional.of(fetch.logEnd()) : Optional.empty();
    }

    /** An outdated end of the log is never told again. A voter with an empty disk would vote for a log that lacks records. */
    private void askAgain(Envelope message, PeerAddress node, PeerCall<Reply> call, RaftMessage.Answer doubted) {
        if (logEndIn(message.message()).stream().allMatch(end -> end.equals(toldLogEnd))) {
            call(message, node, call, Optional.of(doubted));
        } else {
            member.failed(message.peer(), message.correlation());
        }
    }

    /** @param doubted an earlier response to this call, which awaits its {@link Confirmation} */
    private void call(Envelope message, PeerAddress node, PeerCall<Reply> call, Optional<RaftMessage.Answer> doubted) {
        RaftMessage.Request request = (RaftMessage.Request) message.message();
        peers.call(node, call, outcome -> {
            if (outcome instanceof Outcome.Answered<Reply> answered
                    && answered.response() instanceof Reply.Answered reply) {
                if (doubted.isPresent() && Confirmation.confirms(reply.answer(), doubted.get())) {
                    answered(message, node, doubted.get());
                } else if (Confirmation.isNeeded(quorum().leader(), request, reply.answer())) {
                    askAgain(message, node, call, reply.answer());
                } else {
                    answered(message, node, reply.answer());
                }
            } else {
                failed(message, node, outcome);
                if (request instanceof RaftMessage.Vote vote && vote.isPreVote() && isInLog(message.peer())) {
                    // Only a real pre-vote is refused by all but the voter that it names.
                    moved.search(node, call.in(VoteMessages.WITH_PRE_VOTE), steadyMs.getAsLong());
                }
            }
        });
    }

    /** Tells if a voter and its address come from the metadata log. Voters from the settings have no folder id. */
    private boolean isInLog(int voter) {
        return quorum().voters()
                .voter(voter)
                .filter(known -> !known.key().directoryId().isZero())
                .isPresent();
    }

    private void answered(Envelope request, PeerAddress address, RaftMessage.Answer answer) {
        if (problems.keySet()
                .removeIf(known -> known.isAt(address) && (known.isOfAnyNode() || known.equals(address)))) {
            LOG.info("The controller at {} responds again", address);
        }
        moved.reached(request.peer());
        member.received(new Envelope(request.peer(), request.correlation(), answer));
        if (answer instanceof RaftMessage.FetchRefused
                && answer.epoch() == request.message().epoch()) {
            // The leader of this epoch would not have refused.
            lookAgain(address);
        }
    }

    private void failed(Envelope request, PeerAddress address, Outcome<Reply> outcome) {
        inbound.foundLeader().forget(address);
        lookAgain(address);
        problem(outcome)
                .filter(problem -> isNews(address, problem))
                .ifPresent(problem -> LOG.warn("The controller at {} gave no useful response: {}", address, problem));
        member.failed(request.peer(), request.correlation());
    }

    /** Notes a problem. A node may also be a bootstrap server, and have had the same problem in that role. */
    private boolean isNews(PeerAddress address, String problem) {
        boolean isKnown = problems.entrySet().stream()
                .anyMatch(known ->
                        known.getValue().equals(problem) && known.getKey().isAt(address));
        if (!isKnown) {
            problems.put(address, problem);
        }
        return !isKnown;
    }

    private void lookAgain(PeerAddress address) {
        moved.forget(address);
        peers.lookAgain(address);
    }

    /** The problem with the other node. Empty if this node has ended the call by closing its connections. */
    private static Optional<String> problem(Outcome<Reply> outcome) {
        return switch (outcome) {
            case Outcome.Answered<Reply> answered -> Optional.of(((Reply.Failed) answered.response()).why());
            case Outcome.Refused<Reply> refused -> Optional.of(refused.refusal().detail());
            case Outcome.TimedOut<Reply> timedOut -> Optional.of("no response in time");
            case Outcome.Disconnected<Reply> disconnected -> Optional.of(disconnected.why());
            case Outcome.Closed<Reply> closed -> Optional.empty();
        };
    }
}
