package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * A node of the controller quorum in {@link QuorumSimulation}. It has a {@link RaftCore}, and a log in memory. A power
 * failure can remove unsynced records.
 */
final class SimulatedMember {
    private static final int PIECE_BYTES_MAX = 100;

    private ReplicaKey self;

    /** The logs on the disks that the node has lost as a voter. */
    private final List<List<Entry>> lostLogs = new ArrayList<>();

    /** True from the first start on an empty disk until the node has caught up. */
    private boolean mayHaveForgotten = true;

    private final VoterSet firstVoters;
    private final RaftTimeouts timeouts;
    private final Random random;
    private final CommittedLog committed;

    /** All records since offset 0. Records before {@link #logStart} stand for the content of the snapshot. */
    private final List<Entry> log = new ArrayList<>();

    private OffsetAndEpoch snapshot = OffsetAndEpoch.NOTHING;
    private int logStart;
    private int syncedEnd;
    private ElectionState election = ElectionState.INITIAL;

    /** The snapshot that is being fetched. */
    private ByteBuffer pieces = ByteBuffer.allocate(0);

    /** Empty while the member is down. */
    private Optional<RaftCore> core = Optional.empty();

    private long starts;
    private boolean isElected;
    private long deadlineMs;
    private long highWatermark;
    private long storedHighWatermark;

    SimulatedMember(int id, VoterSet voters, RaftTimeouts timeouts, Random random, CommittedLog committed) {
        this.self = new ReplicaKey(id, new Uuid(id, id));
        this.firstVoters = voters;
        this.timeouts = timeouts;
        this.random = random;
        this.committed = committed;
    }

    /**
     * A record of the log.
     *
     * @param value 0 in the first record of each leader, and in records that change the voters
     * @param voters the ids of the voters as bits, if the record lists the voters; else 0
     */
    record Entry(int epoch, long value, int voters) {
        static final int BYTES = 2 * Integer.BYTES + Long.BYTES;

        Optional<VoterSet> voterSet() {
            List<Integer> ids = new ArrayList<>();
            for (int id = 0; id < Integer.SIZE; id++) {
                if ((voters >> id & 1) == 1) {
                    ids.add(id);
                }
            }
            return ids.isEmpty() ? Optional.empty() : Optional.of(voterSet(ids));
        }

        static int bits(VoterSet voters) {
            return voters.ids().stream().mapToInt(id -> 1 << id).sum();
        }

        static VoterSet voterSet(Collection<Integer> ids) {
            return new VoterSet(ids.stream()
                    .map(id -> new Voter(new ReplicaKey(id, new Uuid(id, id)), List.of(), (short) 0, (short) 1))
                    .toList());
        }
    }

    int id() {
        return self.id();
    }

    boolean isUp() {
        return core.isPresent();
    }

    boolean isLeader() {
        return core.isPresent() && core.get().role() instanceof Role.Leader;
    }

    VoterSet currentVoters() {
        return core.orElseThrow().voters();
    }

    long deadlineMs() {
        return deadlineMs;
    }

    long highWatermark() {
        return highWatermark;
    }

    /** The number of times that the member has started. */
    long starts() {
        return starts;
    }

    List<Envelope> start(long nowMs) {
        starts++;
        LogView view = LogView.startingAt(new OffsetAndEpoch(logStart, epochBefore(logStart)));
        for (int offset = logStart; offset < log.size(); offset++) {
            view = view.with(log.get(offset).epoch(), offset + 1L);
        }
        view = view.trimmed(snapshot, logStart);
        core = Optional.of(new RaftCore(self, voters(), election, view, timeouts, random));
        highWatermark = 0;
        Optional<Forgotten> forgotten = mayHaveForgotten ? Optional.of(Forgotten.MAYBE_NEW) : Optional.empty();
        return step(new RaftInput.Start(storedHighWatermark, forgotten, nowMs), nowMs);
    }

    private VoterHistory voters() {
        VoterHistory history = VoterHistory.of(firstVoters);
        for (int offset = 0; offset < log.size(); offset++) {
            Optional<VoterSet> voters = log.get(offset).voterSet();
            if (voters.isPresent()) {
                history = history.with(offset, voters.get());
            }
        }
        return history;
    }

    private int epochBefore(int offset) {
        return offset == 0 ? 0 : log.get(offset - 1).epoch();
    }

    boolean hasNewId() {
        return !self.directoryId().equals(new Uuid(id(), id()));
    }

    /** Tells if the node is a voter that has all that it ever confirmed. */
    boolean remembers() {
        return !mayHaveForgotten && !hasNewId();
    }

    int epoch() {
        return election.epoch();
    }

    List<Entry> syncedLog() {
        return log.subList(0, syncedEnd);
    }

    /** Gives the node an empty disk, with the directory id of the founding or with another. */
    void replaceDisk(boolean keepsId) {
        kill(true);
        if (!hasNewId()) {
            lostLogs.add(List.copyOf(log));
        }
        self = new ReplicaKey(id(), new Uuid(id(), keepsId ? id() : -1));
        mayHaveForgotten = true;
        storedHighWatermark = 0;
        highWatermark = 0;
        log.clear();
        snapshot = OffsetAndEpoch.NOTHING;
        logStart = 0;
        syncedEnd = 0;
        election = ElectionState.INITIAL;
    }

    /**
     * Tells if this node accepts a request of {@code sender}. It refuses a request about an election if the sender's
     * voters do not include this node with its present disk.
     */
    boolean accepts(RaftMessage message, SimulatedMember sender) {
        boolean isForVoter = message instanceof RaftMessage.Vote || message instanceof RaftMessage.BeginEpoch;
        return !isForVoter || (sender.isUp() && sender.currentVoters().isVoter(self));
    }

    void kill(boolean isPowerLost) {
        core = Optional.empty();
        if (isPowerLost) {
            int kept = syncedEnd + random.nextInt(log.size() - syncedEnd + 1);
            log.subList(kept, log.size()).clear();
        }
        syncedEnd = log.size();
    }

    /**
     * Tells if the node is one of {@code voters} and has the record on its disk. A copy on a lost disk still counts,
     * because the leader may have counted it before the loss.
     */
    boolean isCopy(long offset, Entry entry, VoterSet voters) {
        return (voters.isVoter(self) && has(log.subList(0, syncedEnd), offset, entry))
                || lostLogs.stream().anyMatch(lost -> has(lost, offset, entry));
    }

    private static boolean has(List<Entry> disk, long offset, Entry entry) {
        return offset < disk.size() && disk.get((int) offset).equals(entry);
    }

    /** Tells if the member has become leader since the last call. */
    boolean takeElected() {
        boolean taken = isElected;
        isElected = false;
        return taken;
    }

    /** Appends a value as the leader. Followers may read it before it is synced. */
    List<Envelope> append(long value, long nowMs) {
        return append(value, 0, nowMs);
    }

    private List<Envelope> append(long value, int voters, long nowMs) {
        add(new Entry(core.orElseThrow().role().epoch(), value, voters));
        return step(new RaftInput.Appended(log.size()), nowMs);
    }

    /** Asks the leader to add {@code id} to the voters if it has caught up, or to remove it if it is one of them. */
    List<Envelope> changeVoter(int id, long nowMs) {
        VoterSet now = core.orElseThrow().voters();
        Set<Integer> ids = new TreeSet<>(now.ids());
        if (!ids.remove(id)) {
            if (!core.orElseThrow().isCaughtUp(new ReplicaKey(id, new Uuid(id, id)), nowMs)) {
                return List.of();
            }
            ids.add(id);
        }
        return step(new RaftInput.ChangeVoters(Entry.voterSet(ids)), nowMs);
    }

    List<Envelope> sync(long nowMs) {
        syncedEnd = log.size();
        return step(new RaftInput.Durable(log.size()), nowMs);
    }

    boolean hasUnsynced() {
        return syncedEnd < log.size();
    }

    /** Writes a snapshot of all that is committed, and forgets some of the records in it. */
    List<Envelope> takeSnapshot(long nowMs) {
        int end = (int) highWatermark;
        if (end <= snapshot.offset() || end > syncedEnd) {
            return List.of();
        }
        snapshot = new OffsetAndEpoch(end, epochBefore(end));
        logStart += random.nextInt(end - logStart + 1);
        return step(new RaftInput.Trimmed(snapshot, logStart), nowMs);
    }

    /** Passes an event to the core, and does what the core asks for. Returns the messages to send. */
    List<Envelope> step(RaftInput input, long nowMs) {
        Ready ready;
        try {
            ready = core.orElseThrow().step(input, nowMs);
        } catch (OtherHistoryException stop) {
            // A node without a vote may be ahead of all voters that are left.
            if (!hasNewId() || !committed.scenarios().contains(Scenario.MOST_VOTERS_LOSE_THEIR_DISKS)) {
                throw stop;
            }
            replaceDisk(false);
            return List.of();
        }
        mayHaveForgotten = core.orElseThrow().mayHaveForgotten();
        storedHighWatermark = core.orElseThrow().committedOffset();
        deadlineMs = ready.deadlineMs();
        ready.electionState().ifPresent(state -> election = state);
        ready.truncateTo().ifPresent(end -> truncate((int) end));
        List<Envelope> messages = new ArrayList<>();
        if (ready.snapshotPiece().isPresent() && takePiece(ready.snapshotPiece().get())) {
            messages.addAll(step(new RaftInput.Installed(snapshot, VoterHistory.of(voters().latest())), nowMs));
        }
        for (LogBatch batch : ready.append()) {
            int voters = batch.voters().map(Entry::bits).orElse(0);
            add(new Entry(batch.epoch(), batch.bytes().getLong(0), voters));
        }
        if (ready.epochStart().isPresent()) {
            committed.elected(self.id(), ready.epochStart().get().epoch(), log);
            isElected = true;
            // A new leader also writes the voters if its own address has changed.
            boolean hasMoved = random.nextInt(4) == 0;
            messages.addAll(append(0, hasMoved ? Entry.bits(core.orElseThrow().voters()) : 0, nowMs));
        }
        if (ready.voters().isPresent()) {
            messages.addAll(append(0, Entry.bits(ready.voters().get()), nowMs));
        }
        ready.highWatermark().ifPresent(offset -> {
            highWatermark = offset;
            committed.reached(self.id(), offset, log);
            if (isLeader() && offset > 0) {
                committed.committed(offset, log.get((int) offset - 1), currentVoters());
            }
        });
        noteVote(input, ready);
        ready.messages().forEach(message -> messages.add(filled(message)));
        return Collections.unmodifiableList(messages);
    }

    private void add(Entry entry) {
        committed.written(log.size(), entry);
        log.add(entry);
    }

    private void noteVote(RaftInput input, Ready ready) {
        boolean isGranted = ready.messages().stream()
                .anyMatch(sent -> sent.message() instanceof RaftMessage.VoteAnswer answer && answer.isGranted());
        if (isGranted
                && input instanceof RaftInput.Received received
                && received.envelope().message() instanceof RaftMessage.Vote vote
                && !vote.isPreVote()) {
            committed.voted(self.id(), vote.epoch(), vote.candidate().id());
        }
        if (core.orElseThrow().role() instanceof Role.Candidate candidate) {
            committed.voted(self.id(), candidate.epoch(), self.id());
        }
    }

    private void truncate(int end) {
        assertThat((long) end)
                .as("the log end offset of member %d after a truncation, compared with its high watermark", self.id())
                .isGreaterThanOrEqualTo(highWatermark);
        log.subList(end, log.size()).clear();
        syncedEnd = Math.min(syncedEnd, end);
    }

    /** Writes a piece. Returns true after the last one, when the snapshot has taken the place of the log. */
    private boolean takePiece(RaftMessage.SnapshotPiece piece) {
        if (piece.position() == 0) {
            pieces = ByteBuffer.allocate((int) piece.size());
        }
        pieces.put(piece.bytes().duplicate());
        if (pieces.hasRemaining()) {
            return false;
        }
        pieces.flip();
        log.clear();
        while (pieces.hasRemaining()) {
            log.add(new Entry(pieces.getInt(), pieces.getLong(), pieces.getInt()));
        }
        snapshot = piece.snapshot();
        logStart = log.size();
        syncedEnd = log.size();
        return true;
    }

    /** Adds to a message what {@link RaftCore} leaves out: the records, or the bytes of a snapshot. */
    private Envelope filled(Envelope envelope) {
        RaftMessage message = envelope.message();
        if (message instanceof RaftMessage.Records records) {
            message = filled(records);
        } else if (message instanceof RaftMessage.SnapshotPiece piece) {
            message = piece.snapshot().equals(snapshot) ? filled(piece) : gone(piece);
        }
        return new Envelope(envelope.peer(), envelope.correlation(), message);
    }

    private RaftMessage gone(RaftMessage.SnapshotPiece piece) {
        committed.happened(Scenario.A_SNAPSHOT_IS_DELETED_WHILE_IT_IS_FETCHED);
        return new RaftMessage.SnapshotGone(piece.epoch(), piece.leaderId());
    }

    private RaftMessage filled(RaftMessage.Records answer) {
        List<LogBatch> batches = new ArrayList<>();
        // An answer has a limited size. So a follower may first get only records of earlier epochs.
        long end = Math.min(log.size(), answer.fromOffset() + 1 + random.nextInt(3));
        for (long offset = answer.fromOffset(); offset < end; offset++) {
            Entry entry = log.get((int) offset);
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).putLong(0, entry.value());
            batches.add(new LogBatch(entry.epoch(), offset, offset + 1, bytes, entry.voterSet()));
        }
        return new RaftMessage.Records(
                answer.epoch(),
                answer.leaderId(),
                answer.fromOffset(),
                answer.highWatermark(),
                answer.maxBytes(),
                batches);
    }

    private RaftMessage filled(RaftMessage.SnapshotPiece answer) {
        ByteBuffer whole = ByteBuffer.allocate((int) snapshot.offset() * Entry.BYTES);
        log.subList(0, (int) snapshot.offset())
                .forEach(entry ->
                        whole.putInt(entry.epoch()).putLong(entry.value()).putInt(entry.voters()));
        int position = (int) answer.position();
        ByteBuffer piece = whole.slice(position, Math.min(PIECE_BYTES_MAX, whole.capacity() - position));
        return new RaftMessage.SnapshotPiece(
                answer.epoch(), answer.leaderId(), answer.snapshot(), whole.capacity(), position, piece);
    }

    @Override
    public String toString() {
        String state = core.map(running ->
                        running.role() + " with voters " + running.voters().ids())
                .orElse("down");
        return "member " + self.id() + " (" + state + ", high watermark " + highWatermark + " of " + log.size() + ")";
    }
}
