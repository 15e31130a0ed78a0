package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Scenario;
import io.ottla.controller.raft.VoterSet;
import io.ottla.controller.record.Checkpoint;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the metadata images and replies of all nodes in a {@link ControllerSimulation}. Fails at the first error. */
final class PublishedImages {
    private final TreeMap<Long, ClusterImage> byOffset = new TreeMap<>();
    private final Map<Integer, Integer> leaders = new HashMap<>();

    /** For each epoch, the sets of voters of which the leader needed a majority. */
    private final TreeMap<Integer, Set<Set<Integer>>> counted = new TreeMap<>();

    /** The voters at the offset of each image. */
    private final TreeMap<Long, VoterSet> voters = new TreeMap<>();

    /** The metadata offset at which the creation of each topic was confirmed. Later images must have the topic. */
    private final Map<String, Long> acknowledged = new HashMap<>();

    /** The topics that each node's listener knows from the deltas. */
    private final Map<Integer, Set<Uuid>> listeners = new HashMap<>();

    /** For each epoch and node, the end of the node's log on disk. Nodes report it to the leader in each fetch. */
    private final TreeMap<Integer, Map<Integer, Long>> onDisk = new TreeMap<>();

    /**
     * The offset of each node's last image. After a restart, a node must not publish an older one, since its partition
     * logs may depend on the last image.
     */
    private final Map<Integer, Long> last = new HashMap<>();

    /** The batches that leaders have sent, by epoch and first offset. */
    private final Map<OffsetAndEpoch, ByteBuffer> batches = new HashMap<>();

    /**
     * For each node, how often it may become a voter again: once for each request of an operator, and once for each
     * disk that it has lost.
     */
    private final Map<Integer, Integer> added = new HashMap<>();

    /** The nodes that have seen themselves among the voters. A node with a new disk counts as a new node. */
    private final Set<ReplicaKey> wereVoters = new HashSet<>();

    private final Set<Scenario> scenarios = EnumSet.noneOf(Scenario.class);

    static Set<Integer> voterIds(QuorumInfo quorum) {
        return quorum.voters().stream().map(QuorumInfo.Replica::id).collect(Collectors.toCollection(TreeSet::new));
    }

    void started(int node) {
        listeners.put(node, new HashSet<>());
    }

    /** Notes that a node has lost its disk. The node may publish older images, and become a voter again by itself. */
    void forget(int node) {
        last.remove(node);
        adds(node);
        happened(Scenario.A_VOTER_LOSES_ITS_DISK);
    }

    /** Allows other images than the earlier ones, since a second cluster is founded. */
    void forgetAll() {
        byOffset.clear();
        acknowledged.clear();
    }

    /** If most voters have lost their disks, forgets what none of the remaining ones has published. */
    void forgetWhatIsLost() {
        Set<Integer> ids = voterIds();
        if (2 * ids.stream().filter(last::containsKey).count() >= ids.size()) {
            return;
        }
        long kept =
                ids.stream().mapToLong(id -> last.getOrDefault(id, -1L)).max().orElseThrow();
        byOffset.tailMap(kept, false).clear();
        acknowledged.values().removeIf(offset -> offset > kept);
        last.replaceAll((node, offset) -> Math.min(offset, kept));
    }

    void sent(int node, RaftMessage message) {
        if (message instanceof RaftMessage.Fetch fetch) {
            onDisk.computeIfAbsent(fetch.epoch(), any -> new HashMap<>())
                    .merge(node, fetch.logEnd().offset(), Math::max);
        } else if (message instanceof RaftMessage.Records records) {
            records.batches().forEach(this::checkContent);
        } else if (message instanceof RaftMessage.SnapshotGone) {
            happened(Scenario.A_SNAPSHOT_IS_DELETED_WHILE_IT_IS_FETCHED);
        }
    }

    private void checkContent(LogBatch batch) {
        OffsetAndEpoch id = new OffsetAndEpoch(batch.baseOffset(), batch.epoch());
        ByteBuffer first = batches.putIfAbsent(id, batch.bytes());
        if (first != null && !first.equals(batch.bytes())) {
            throw new AssertionError(
                    "two batches begin at offset " + batch.baseOffset() + " of epoch " + batch.epoch());
        }
    }

    void happened(Scenario scenario) {
        scenarios.add(scenario);
    }

    Set<Scenario> scenarios() {
        return scenarios;
    }

    /** Notes that an operator asks to make {@code id} a voter. */
    void adds(int id) {
        added.merge(id, 1, Integer::sum);
    }

    /** Checks that no removed node became a voter again more often than {@link #added} allows. */
    void checkReturns() {
        Set<Integer> former = new HashSet<>();
        Set<Integer> present = new HashSet<>();
        Map<Integer, Integer> returns = new HashMap<>();
        for (VoterSet next : voters.values()) {
            present.stream().filter(id -> !next.ids().contains(id)).forEach(former::add);
            next.ids().stream()
                    .filter(id -> !present.contains(id) && former.contains(id))
                    .forEach(id -> returns.merge(id, 1, Integer::sum));
            present.clear();
            present.addAll(next.ids());
        }
        returns.forEach((id, count) -> assertThat(count)
                .as("times that node %d became a voter again, at most once for each request of an operator", id)
                .isLessThanOrEqualTo(added.getOrDefault(id, 0)));
    }

    void checkLeader(int node, QuorumInfo quorum) {
        if (quorum.leaderId().isPresent()) {
            int leader = quorum.leaderId().getAsInt();
            assertThat(leaders.merge(quorum.leaderEpoch(), leader, (first, next) -> first))
                    .as("the leader of epoch %d that node %d knows", quorum.leaderEpoch(), node)
                    .isEqualTo(leader);
            if (leader == node) {
                counted.computeIfAbsent(quorum.leaderEpoch(), any -> new HashSet<>())
                        .add(voterIds(quorum));
            }
        }
    }

    /** Called when a node asks to become a voter. Fails for a former voter, which only an operator may add again. */
    void asksForVote(ReplicaKey node) {
        assertThat(wereVoters).as("the nodes that were removed, or are voters").doesNotContain(node);
    }

    /** Checks that all nodes know the same voters at the same offset. */
    void checkVoters(ReplicaKey node, long offset, Checkpoint.Header snapshot) {
        if (snapshot.quorum().isPresent()) {
            VoterSet known = VoterRecords.fromRecord(snapshot.quorum().get().voters());
            assertThat(known)
                    .as("the voters that node %d knows at offset %d", node.id(), offset)
                    .isEqualTo(voters.computeIfAbsent(offset, any -> known));
            if (known.isVoter(node)) {
                wereVoters.add(node);
            }
        }
    }

    /** The latest committed voters. Static voters are not in the log, so they are taken from the last leader. */
    Set<Integer> voterIds() {
        return voters.isEmpty()
                ? counted.lastEntry().getValue().iterator().next()
                : new TreeSet<>(voters.lastEntry().getValue().ids());
    }

    void published(int node, ClusterImage before, ClusterImage after, ImageDelta delta) {
        long offset = after.applied().offset();
        assertThat(offset)
                .as("the offset of the next image of node %d", node)
                .isGreaterThan(before.applied().offset());
        assertThat(offset)
                .as("the offset of an image of node %d", node)
                .isGreaterThanOrEqualTo(last.getOrDefault(node, -1L));
        last.put(node, offset);
        assertThat(isCommitted(offset))
                .as("a majority has offset %d on disk, which node %d publishes", offset, node)
                .isTrue();
        ClusterImage other = byOffset.putIfAbsent(offset, after);
        if (other != null) {
            assertThat(after)
                    .as("the image of node %d at offset %d", node, offset)
                    .isEqualTo(other);
        }
        acknowledged.forEach(
                (topic, since) -> assertThat(since > offset || after.topics().topic(topic) != null)
                        .as(
                                "node %d at offset %d has the topic %s, which was acknowledged at offset %d",
                                node, offset, topic, since)
                        .isTrue());
        Set<Uuid> known = listeners.get(node);
        delta.topics().forEach((id, change) -> {
            if (change instanceof ImageDelta.Deleted) {
                known.remove(id);
            } else {
                known.add(id);
            }
        });
        assertThat(known)
                .as("the topics that the listener of node %d knows", node)
                .isEqualTo(after.topics().byId().keySet());
    }

    /** Tells if, in some epoch, a majority of voters had the record on disk. The leader is assumed to have it. */
    private boolean isCommitted(long offset) {
        return counted.entrySet().stream()
                .anyMatch(
                        epoch -> epoch.getValue().stream().anyMatch(ids -> isOnMajority(offset, epoch.getKey(), ids)));
    }

    private boolean isOnMajority(long offset, int epoch, Set<Integer> ids) {
        Map<Integer, Long> ends = onDisk.getOrDefault(epoch, Map.of());
        int leader = leaders.get(epoch);
        long count = ids.stream()
                .filter(id -> id == leader || ends.getOrDefault(id, 0L) > offset)
                .count();
        return count > ids.size() / 2;
    }

    void acknowledged(String topic, ClusterImage image) {
        assertThat(image.topics().topic(topic))
                .as("the acknowledged topic %s", topic)
                .isNotNull();
        acknowledged.put(topic, image.applied().offset());
    }

    /** The number of different sets of voters that were committed. */
    long voterSets() {
        return voters.values().stream().distinct().count();
    }

    int acknowledgements() {
        return acknowledged.size();
    }

    int elections() {
        return leaders.size();
    }
}
