package io.ottla.broker.data.follow;

import io.ottla.controller.configdef.ConfigValues;

/**
 * The settings for copying from leaders ({@code replica.fetch.*}).
 *
 * @param nodeId the id of this broker
 * @param waitMaxMs how long a leader may wait for new records
 * @param minBytes the number of bytes that the leader waits for
 * @param responseMaxBytes the limit on the size of an answer, unless its first batch alone is larger
 * @param partitionMaxBytes the limit for each partition in an answer, unless the answer's first batch alone is larger
 * @param backoffMs the longest pause after a failure
 * @param timeoutMs how long to wait for an answer
 * @param servesConsumers true if leaders may send consumers here ({@code replica.selector.class})
 */
public record FollowSettings(
        int nodeId,
        int waitMaxMs,
        int minBytes,
        int responseMaxBytes,
        int partitionMaxBytes,
        int backoffMs,
        int timeoutMs,
        boolean servesConsumers) {
    private static final int ANSWER_WITHOUT_RECORDS_BYTES_MAX = 64 << 20;

    public static FollowSettings of(int nodeId, ConfigValues values) {
        return new FollowSettings(
                nodeId,
                values.intValue("replica.fetch.wait.max.ms"),
                values.intValue("replica.fetch.min.bytes"),
                values.intValue("replica.fetch.response.max.bytes"),
                values.intValue("replica.fetch.max.bytes"),
                values.intValue("replica.fetch.backoff.ms"),
                values.intValue("replica.socket.timeout.ms"),
                values.optionalText("replica.selector.class")
                        .filter(name -> !name.isBlank())
                        .isPresent());
    }

    /**
     * The size of the largest possible answer. {@code replica.fetch.response.max.bytes} limits its records, except for
     * a large first batch. No batch is larger than {@code socket.request.max.bytes}.
     */
    public static int answerBytesMax(ConfigValues values) {
        long records = Math.max(
                values.intValue("replica.fetch.response.max.bytes"), values.intValue("socket.request.max.bytes"));
        return (int) Math.min(Integer.MAX_VALUE, records + ANSWER_WITHOUT_RECORDS_BYTES_MAX);
    }
}
