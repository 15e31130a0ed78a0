package io.ottla.controller.decide.election;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.ReplicaList;

/**
 * A leader's note about a follower whose broker {@linkplain BrokerRegistration#hasLeft has left}: the follower has no
 * committed record beyond {@code end}. A {@link Ballot} does not wait for that follower if a running replica's log
 * reaches this end. No committed record that one disk still has is lost by that:
 *
 * <ol>
 *   <li>The follower has got nothing beyond {@code end} from this leader. The leader takes its own log's end after it
 *       has learned of the departure, and refuses the follower's fetches from then on.
 *   <li>It gets nothing from a later leader. That one is elected after the departure, so it refuses the fetches too. A
 *       broker that has left is not elected itself.
 *   <li>It may have other records from earlier leaders, but none that is or will be committed. This leader has all that
 *       were committed before its election. It takes the note only after all other in-sync and eligible replicas have
 *       fetched from it, and so have truncated the records that it lacks.
 *   <li>The broker copies again only after the controller has registered or unfenced it. Both are in the metadata log
 *       before any leader acts on them, and end the note for good. So an outdated file proves nothing.
 *   <li>The end is compared with the log as it is after the power failure, and not with its mark or its high watermark.
 *       If that log has lost records below the end, the partition waits.
 * </ol>
 *
 * The argument counts no copies, so it holds for any number of replicas and any {@code min.insync.replicas}. The fact
 * that a follower is out of sync would not be enough: it may have left just before the power failure, or be catching up,
 * and so have flushed records that the others lose.
 *
 * @param brokerEpoch names the absence, together with {@code departures}
 * @param end the end of the leader's log, and the leader's epoch
 */
public record AbsentLog(long brokerEpoch, int departures, OffsetAndEpoch end) {

    /** True if the broker has been away since the note was taken. {@code broker} is null if it is not registered. */
    public boolean holdsFor(BrokerRegistration broker) {
        return broker != null && broker.hasLeft() && broker.epoch() == brokerEpoch && broker.departures() == departures;
    }

    /** True if each of these replicas would refuse the fetches of a broker that has left. */
    public static boolean isUpheldBy(ReplicaList replicas, NodesImage nodes) {
        return replicas.filter(
                        id -> nodes.broker(id) != null && !nodes.broker(id).refusesDeparted())
                .isEmpty();
    }

    /** True if {@code log} has all committed records of the absent replica. */
    public boolean isCoveredBy(LogSummary log) {
        return log.endOffsetOf(end.epoch()) >= end.offset();
    }
}
