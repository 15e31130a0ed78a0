package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;

/**
 * Notices a topic with delayed delivery, whose copy would lack the records that are not yet due. A consumer gets no
 * sign of those records, so only the topic's settings tell.
 */
final class DelayedTopics {
    private static final String DELAY = "ottla.delivery.delay.ms";

    private DelayedTopics() {}

    /**
     * A topic whose settings are unknown counts as not delayed.
     *
     * @param startMs the time at which the read began
     * @throws FailedException if some of the chosen records may have been hidden
     */
    static void check(Cluster cluster, Selection selection, long startMs) {
        cluster.settingOf(selection.topics(), DELAY).forEach((topic, text) -> {
            long delayMs = Long.parseLong(text.strip());
            if (delayMs > 0 && selection.times().end() > startMs - delayMs) {
                throw new FailedException("the topic '" + topic + "' has " + DELAY + ", so the output lacks any records"
                        + " that are not yet due. 'ottla backup' saves those too, and --stop-early accepts this end");
            }
        });
    }
}
