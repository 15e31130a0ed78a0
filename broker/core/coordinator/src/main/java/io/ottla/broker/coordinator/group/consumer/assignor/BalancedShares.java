package io.ottla.broker.coordinator.group.consumer.assignor;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The uniform assignment for members with different subscriptions. First, members keep their former partitions if they
 * still subscribe to the topic. Then each free partition goes to the subscriber with the fewest partitions. Finally,
 * partitions move from members with more to members with fewer. This ends when nothing improves, or after
 * {@value #ROUNDS_MAX} rounds.
 *
 * <p>Shares may stay uneven, because a partition moves only between subscribers of its topic. Each instance makes one
 * assignment.
 */
final class BalancedShares {
    private static final int ROUNDS_MAX = 16;
    private static final int UNASSIGNED = -1;

    private final AssignmentProblem problem;
    /** The number of partitions of each member, in the order of the problem's members. */
    private final int[] loads;

    private final Map<Uuid, List<Integer>> wantedBy = new HashMap<>();
    private final Map<Uuid, int[]> owners = new TreeMap<>();
    private final Comparator<Integer> byLoad;

    BalancedShares(AssignmentProblem problem) {
        this.problem = problem;
        this.loads = new int[problem.members().size()];
        this.byLoad = Comparator.comparingInt((Integer member) -> loads[member]).thenComparingInt(member -> member);
        for (int member = 0; member < loads.length; member++) {
            for (Uuid topic : problem.members().get(member).topics()) {
                wantedBy.computeIfAbsent(topic, absent -> new ArrayList<>()).add(member);
            }
        }
        for (Uuid topic : wantedBy.keySet()) {
            int[] unassigned = new int[problem.partitionCounts().get(topic)];
            Arrays.fill(unassigned, UNASSIGNED);
            owners.put(topic, unassigned);
        }
    }

    Map<String, PartitionSet> assign() {
        keepFormer();
        List<Uuid> topics = hardestFirst();
        topics.forEach(this::handOut);
        balance(topics);
        return result();
    }

    private void keepFormer() {
        for (int member = 0; member < loads.length; member++) {
            AssignmentProblem.Member keeper = problem.members().get(member);
            int index = member;
            keeper.former().forEach((topic, partition) -> {
                int[] ofTopic = keeper.topics().contains(topic) ? owners.get(topic) : new int[0];
                if (partition < ofTopic.length && ofTopic[partition] == UNASSIGNED) {
                    ofTopic[partition] = index;
                    loads[index]++;
                }
            });
        }
    }

    /** Topics with many partitions for few members come first, so that later topics can even out the loads. */
    private List<Uuid> hardestFirst() {
        List<Uuid> topics = new ArrayList<>(owners.keySet());
        topics.sort(Comparator.comparingDouble((Uuid topic) ->
                        -(double) owners.get(topic).length / wantedBy.get(topic).size())
                .thenComparingInt(topic -> wantedBy.get(topic).size())
                .thenComparing(topic -> topic));
        return topics;
    }

    private void handOut(Uuid topic) {
        PriorityQueue<Integer> takers = new PriorityQueue<>(byLoad);
        takers.addAll(wantedBy.get(topic));
        int[] ofTopic = owners.get(topic);
        for (int partition = 0; partition < ofTopic.length; partition++) {
            if (ofTopic[partition] == UNASSIGNED) {
                int taker = takers.remove();
                ofTopic[partition] = taker;
                loads[taker]++;
                takers.add(taker);
            }
        }
    }

    private void balance(List<Uuid> topics) {
        boolean moved = true;
        for (int round = 0; round < ROUNDS_MAX && moved; round++) {
            moved = false;
            for (Uuid topic : topics) {
                moved |= wantedBy.get(topic).size() > 1 && new TopicBalance(topic).balance();
            }
        }
    }

    private Map<String, PartitionSet> result() {
        List<PartitionSet.Builder> shares = new ArrayList<>();
        problem.members().forEach(member -> shares.add(new PartitionSet.Builder()));
        owners.forEach((topic, ofTopic) -> {
            for (int partition = 0; partition < ofTopic.length; partition++) {
                shares.get(ofTopic[partition]).add(topic, partition);
            }
        });
        Map<String, PartitionSet> assigned = new TreeMap<>();
        for (int member = 0; member < loads.length; member++) {
            assigned.put(
                    problem.members().get(member).memberId(), shares.get(member).build());
        }
        return assigned;
    }

    /**
     * Balances the partitions of one topic. Each move brings the loads of two members closer together, so the
     * moves come to an end.
     */
    private final class TopicBalance {
        private final int[] ofTopic;
        private final TreeSet<Integer> givers = new TreeSet<>(byLoad);
        private final TreeSet<Integer> takers = new TreeSet<>(byLoad);
        private final Map<Integer, List<Integer>> partitionsOf = new HashMap<>();

        TopicBalance(Uuid topic) {
            ofTopic = owners.get(topic);
            for (int partition = 0; partition < ofTopic.length; partition++) {
                partitionsOf
                        .computeIfAbsent(ofTopic[partition], absent -> new ArrayList<>())
                        .add(partition);
            }
            givers.addAll(partitionsOf.keySet());
            takers.addAll(wantedBy.get(topic));
        }

        /** Moves partitions while that helps, and tells if any was moved. */
        boolean balance() {
            boolean moved = false;
            while (!givers.isEmpty() && loads[givers.last()] - loads[takers.first()] > 1) {
                move(givers.last(), takers.first());
                moved = true;
            }
            return moved;
        }

        /** Moves one partition. Both members leave the sorted sets while their loads change. */
        private void move(int giver, int taker) {
            for (int member : new int[] {giver, taker}) {
                givers.remove(member);
                takers.remove(member);
            }
            int partition = partitionsOf.get(giver).removeLast();
            partitionsOf.computeIfAbsent(taker, absent -> new ArrayList<>()).add(partition);
            ofTopic[partition] = taker;
            loads[giver]--;
            loads[taker]++;
            for (int member : new int[] {giver, taker}) {
                takers.add(member);
                if (!partitionsOf.get(member).isEmpty()) {
                    givers.add(member);
                }
            }
        }
    }
}
