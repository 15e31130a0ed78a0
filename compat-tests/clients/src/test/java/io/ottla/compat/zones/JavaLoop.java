package io.ottla.compat.zones;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Reads with any version of the Java client. Only {@code loader} has the client's classes. */
record JavaLoop(ClassLoader loader, Map<String, Object> given, String topic) implements ThreadReader.Loop {
    private static final String PACKAGE = "org.apache.kafka.";

    @Override
    public void read(LongConsumer got) throws Exception {
        Thread.currentThread().setContextClassLoader(loader);
        Map<String, Object> settings = new HashMap<>(given);
        settings.put("key.deserializer", PACKAGE + "common.serialization.ByteArrayDeserializer");
        settings.put("value.deserializer", PACKAGE + "common.serialization.ByteArrayDeserializer");
        Class<?> consumerType = loader.loadClass(PACKAGE + "clients.consumer.KafkaConsumer");
        Class<?> partitionType = loader.loadClass(PACKAGE + "common.TopicPartition");
        Method poll = consumerType.getMethod("poll", Duration.class);
        Method offset =
                loader.loadClass(PACKAGE + "clients.consumer.ConsumerRecord").getMethod("offset");
        Object partition = partitionType.getConstructor(String.class, int.class).newInstance(topic, 0);
        try (var consumer =
                (AutoCloseable) consumerType.getConstructor(Map.class).newInstance(settings)) {
            consumerType.getMethod("assign", Collection.class).invoke(consumer, List.of(partition));
            consumerType.getMethod("seek", partitionType, long.class).invoke(consumer, partition, 0L);
            while (!Thread.interrupted()) {
                for (Object record : (Iterable<?>) poll.invoke(consumer, Duration.ofSeconds(1))) {
                    got.accept((Long) offset.invoke(record));
                }
            }
        }
    }
}
