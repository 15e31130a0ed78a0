package io.ottla.broker.data.replica;

import io.ottla.controller.image.AbsentLog;
import java.util.List;

/**
 * A leader's request to change the in-sync replicas of its partition. The active controller decides.
 *
 * @param leaderEpoch the epoch in which the leader asks
 * @param partitionEpoch the partition epoch that the leader knows. The controller refuses the change if the partition
 *     has a different epoch
 * @param inSync the wanted replicas, the leader included
 * @param absentLogs all notes that the partition is to have
 */
public record InSyncChange(int leaderEpoch, int partitionEpoch, List<Member> inSync, List<AbsentLog> absentLogs) {
    /**
     * @param brokerEpoch the epoch of the broker's registration. A follower tells it with each fetch. {@link
     *     ReplicaBrokers#NO_EPOCH} if unknown
     */
    public record Member(int brokerId, long brokerEpoch) {}

    public boolean has(int brokerId) {
        for (Member member : inSync) {
            if (member.brokerId() == brokerId) {
                return true;
            }
        }
        return false;
    }
}
