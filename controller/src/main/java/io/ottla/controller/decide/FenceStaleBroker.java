package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Controller command: fences a broker whose session has expired. The reply tells if it was fenced by this command.
 *
 * @param alsoLost the brokers whose sessions have expired as well. They get a partition of this broker only if
 *     no other can lead it. Each is fenced by a command of its own, so that the controller can serve others in between
 */
public record FenceStaleBroker(int brokerId, long brokerEpoch, Set<Integer> alsoLost)
        implements BrokerCommand<Boolean> {
    public FenceStaleBroker(int brokerId, long brokerEpoch) {
        this(brokerId, brokerEpoch, Set.of());
    }

    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        if (!isLost(brokerId, brokerEpoch, input)) {
            return Decision.reply(false);
        }
        PartitionUpdates updates = new PartitionUpdates(input).brokerGoes(brokerId, stillLost(input));
        return Decision.of(
                Fencing.fenceAfter(updates, input.image().nodes().broker(brokerId)),
                true,
                new SessionChange.Fenced(brokerId));
    }

    @Override
    public List<VersionedRecord> decideAhead(List<TopicPartition> partitions, DecisionInput input) {
        return isLost(brokerId, brokerEpoch, input)
                ? new PartitionUpdates(input, partitions)
                        .brokerGoes(brokerId, stillLost(input))
                        .records()
                : List.of();
    }

    /** Leaves out the brokers that have come back between two steps. */
    private Set<Integer> stillLost(DecisionInput input) {
        Set<Integer> lost = new TreeSet<>();
        for (int id : alsoLost) {
            BrokerRegistration broker = input.image().nodes().broker(id);
            if (broker != null && isLost(id, broker.epoch(), input)) {
                lost.add(id);
            }
        }
        return lost;
    }

    /** Tells if this registration of the broker is unfenced, and has no valid session. */
    static boolean isLost(int id, long epoch, DecisionInput input) {
        BrokerRegistration broker = input.image().nodes().broker(id);
        return broker != null
                && broker.epoch() == epoch
                && !broker.fenced()
                && !input.sessions().isValid(id, epoch, input.nowMs());
    }
}
