package io.ottla.broker.api.produce;

import io.ottla.broker.coordinator.guard.TransactionalBatch;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.io.Uuid;

/**
 * A batch for one partition of a Produce request. Its records are checked, but not yet appended.
 *
 * @param place the partition's index in the request, counted over all topics
 * @param apiVersion that of the request
 * @param topicId the topic's id when the request came. The append is refused if a new topic has taken the name since
 * @param sentBytes the size of the batch in the request
 * @param sentRecords the count in the batch's header, which may be wrong if the batch is refused
 * @param admission the result of the checks
 * @param sequence null unless the producer is idempotent
 * @param transaction the transaction that the batch belongs to; null when there is none
 */
record IncomingBatch(
        int place,
        int apiVersion,
        TopicPartition partition,
        Uuid topicId,
        int sentBytes,
        int sentRecords,
        Admission admission,
        BatchSequence sequence,
        TransactionalBatch transaction) {}
