package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.wire.api.ErrorCode;

/** Receives the reply to one batch of a Produce request. Belongs to the shard of the batch's partition. */
final class BatchReply implements AppendReply.Receiver {
    private final Gather.Part<AppendReply> part;
    private final int item;

    // Both are null for the batches of a restore, which have their offsets and so keep their order.
    private final IncomingBatch batch;
    private final RetryOrder order;
    private final ShardTurn turn;
    /** Null if the request never waits for followers: without acks=all, or in a cluster of one broker. */
    private final FollowersWait wait;

    /** True once {@link #wait} has counted the batch as written or refused. */
    private boolean counted;
    /** Null until the batch waits for followers. */
    private Timers.Timer deadline;

    /** @param item the batch's place in the request, from {@link Gather.Part#place} */
    BatchReply(
            Gather.Part<AppendReply> part,
            int item,
            IncomingBatch batch,
            RetryOrder order,
            ShardTurn turn,
            FollowersWait wait) {
        this.batch = batch;
        this.order = order;
        this.part = part;
        this.item = item;
        this.turn = turn;
        this.wait = wait;
    }

    /** For the batches of a restore. */
    BatchReply(Gather.Part<AppendReply> part, int item, ShardTurn turn, FollowersWait wait) {
        this(part, item, null, null, turn, wait);
    }

    @Override
    public void accept(AppendReply reply) {
        if (wait != null) {
            countWritten();
            if (deadline != null) {
                deadline.cancel();
            }
        }
        if (batch != null && batch.sequence() != null && isSentAgain(reply) && !isAnswered()) {
            order.refused(batch, turn);
        }
        part.answer(item, reply);
    }

    /** The header of a corrupt batch does not tell which one will come. */
    private static boolean isSentAgain(AppendReply reply) {
        return reply instanceof AppendReply.Refused refused
                && refused.error().isRetriable()
                && refused.error() != ErrorCode.CORRUPT_MESSAGE;
    }

    @Override
    public boolean isAnswered() {
        return part.isAnswered(item);
    }

    @Override
    public void written() {
        if (wait != null) {
            wait.begin();
            countWritten();
            deadline = turn.timers()
                    .at(
                            turn.nowMs() + wait.timeoutMs(),
                            nowMs -> accept(AppendReply.refused(ErrorCode.REQUEST_TIMED_OUT)));
        }
    }

    private void countWritten() {
        if (!counted) {
            counted = true;
            wait.countWritten();
        }
    }
}
