package io.ottla.controller.raft;

import java.util.OptionalInt;

/** The parts of a {@link RaftCore} that receive its events. Passes each message of another node to the right part. */
record Receivers(Member member, Elections elections, Replication replication) {

    void receive(Envelope envelope, long nowMs) {
        switch (envelope.message()) {
            case RaftMessage.Request request -> {
                if (request.epoch() > member.role.epoch() && isOfElection(request)) {
                    member.observe(request.epoch(), OptionalInt.empty(), nowMs);
                }
                member.rollCall.ifPresent(call -> call.note(request));
                answer(envelope, request, nowMs);
            }
            case RaftMessage.Answer answer -> {
                if (member.peers.isAnswered(envelope.peer(), envelope.correlation())) {
                    member.rollCall.ifPresent(call -> call.note(envelope.peer(), answer));
                    OptionalInt leader = elections.isOutdated(answer, nowMs) ? OptionalInt.empty() : answer.leaderId();
                    member.observe(answer.epoch(), leader, nowMs);
                    if (answer.epoch() == member.role.epoch()) {
                        take(envelope.peer(), answer, nowMs);
                    } else {
                        // The other node is still in an earlier epoch.
                        member.pause(envelope.peer(), nowMs);
                    }
                }
            }
        }
    }

    /**
     * Tells if a request with a later epoch ends the present epoch. A fetch does not, since nodes without a vote must
     * not end a leadership.
     */
    private static boolean isOfElection(RaftMessage.Request request) {
        return switch (request) {
            case RaftMessage.Vote vote -> true;
            case RaftMessage.BeginEpoch begin -> true;
            case RaftMessage.EndEpoch end -> true;
            case RaftMessage.Fetch fetch -> false;
            case RaftMessage.FetchSnapshot fetch -> false;
        };
    }

    private void answer(Envelope envelope, RaftMessage.Request request, long nowMs) {
        switch (request) {
            case RaftMessage.Vote vote -> elections.vote(envelope, vote, nowMs);
            case RaftMessage.BeginEpoch begin -> elections.begin(envelope, begin, nowMs);
            case RaftMessage.EndEpoch end -> elections.end(envelope, end, nowMs);
            case RaftMessage.Fetch fetch -> replication.fetched(envelope, fetch, nowMs);
            case RaftMessage.FetchSnapshot fetch -> replication.fetchedSnapshot(envelope, fetch, nowMs);
        }
    }

    /** Processes an answer of the present epoch. */
    private void take(int peer, RaftMessage.Answer answer, long nowMs) {
        switch (answer) {
            case RaftMessage.VoteAnswer vote -> elections.counted(peer, vote.isGranted(), nowMs);
            case RaftMessage.BeginEpochAnswer begun -> member.pause(peer, nowMs);
            case RaftMessage.EndEpochAnswer ended -> elections.toldOfEnd(peer);
            case RaftMessage.FetchRefused refused -> member.pause(peer, nowMs);
            case RaftMessage.Contradiction contradiction -> member.pause(peer, nowMs);
            case RaftMessage.Records records -> replication.append(peer, records, nowMs);
            case RaftMessage.SnapshotFirst first -> replication.begin(peer, first.snapshot(), nowMs);
            case RaftMessage.SnapshotPiece piece -> replication.add(peer, piece, nowMs);
            case RaftMessage.SnapshotGone gone -> replication.forgetSnapshot();
            case RaftMessage.Diverging diverging -> replication.truncate(peer, diverging.end(), nowMs);
        }
    }
}
