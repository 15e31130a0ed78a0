package io.ottla.broker.data.share.state;

import java.util.List;
/**
 * A change to the stored state of a share partition. A write that is repeated, or overtaken by a later one, does no
 * harm: the start offset never goes back, and a record keeps the higher delivery count, and then the higher state.
 *
 * @param stateEpoch that of the {@link ShareState} that the leader has read
 * @param deliveryCompleteCount the number of acknowledged and archived records from the start offset on
 * @param batches the records that have changed
 */
public record StateWrite(
        int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {}
