package io.ottla.broker.status.hot;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The busiest topics and partitions. It holds keys, so it is only for the user who asked, and never for a log. Keys and
 * names have no control characters, but may look like markup.
 *
 * @param topics those with a hot partition first, and then by their rate of records. Empty without recent traffic
 * @param notes sentences on what could not be seen
 * @param traffic empty if no broker counts it, and in a search of one topic
 */
public record HotReport(List<Topic> topics, List<String> notes, Optional<ClusterTraffic> traffic) {
    public HotReport(List<Topic> topics, List<String> notes) {
        this(topics, notes, Optional.empty());
    }

    /**
     * @param spanMs the time up to now that the numbers cover. It is longer for a topic with little traffic
     * @param bytes of keys and values, uncompressed; 0 if no record could be read
     * @param busiest at least one partition, the largest share first
     * @param advice sentences on what helps; empty if nothing is wrong
     */
    public record Topic(
            String name,
            int partitionCount,
            long spanMs,
            long records,
            long bytes,
            List<Partition> busiest,
            List<String> advice) {
        public boolean isHot() {
            return busiest.stream().anyMatch(Partition::isHot);
        }
    }

    /**
     * @param isHot true if it gets far more than the topic's other partitions
     * @param sampledRecords the number of records whose keys were read
     * @param keys the largest first. Empty if no key stands out, or none was read
     * @param clients the largest first. Empty if none was seen
     */
    public record Partition(
            int index,
            int leader,
            boolean isHot,
            Share ofTopic,
            long sampledRecords,
            List<Key> keys,
            List<Client> clients) {}

    /**
     * @param text ready to be shown: {@code "text"} in quotes, {@code 0x00ff}, or {@code (no key)}
     * @param bytes empty unless the key is short enough to be kept whole
     */
    public record Key(String text, Optional<ByteBuffer> bytes, Share ofPartition, Share ofTopic) {}

    /** @param ofPartition its bytes are those of the batches as they were sent, which may be compressed */
    public record Client(String clientId, String user, Share ofPartition) {}
}
