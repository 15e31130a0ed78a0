package io.ottla.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a broker or a cluster for a test class, and stops it after the last test. A nested class uses the broker of
 * its outer class, unless it has this annotation itself.
 *
 * <p>Test methods, lifecycle methods and the constructor may have these parameters:
 *
 * <ul>
 *   <li>{@code @BootstrapServers String}: the broker's address.
 *   <li>{@code @SchemaRegistryUrl String}: the address of the {@linkplain #schemas schema registry}.
 *   <li>{@code Producer<K, V>}, {@code Consumer<K, V>}, {@code ShareConsumer<K, V>}, {@code Admin}, or an
 *       implementation such as {@code KafkaProducer}: a client of Kafka's Java library. It is connected to the
 *       broker. Tests need not close it.
 *       Producers and consumers have serializers for their declared types. Each consumer has its own group, and begins
 *       at the first record. {@link ClientProperties} changes these settings.
 *   <li>{@code Ottla}: the broker itself. In a cluster, this is the running broker with the lowest id.
 *   <li>{@code OttlaCluster}: all brokers. A test can stop a broker and start it again.
 *   <li>{@code OttlaControl}: causes faults, which end with the test. A fault that was never hit fails the test.
 * </ul>
 *
 * <pre>{@code
 * @OttlaTest(topics = "orders:3")
 * class OrdersTest {
 *     @Test
 *     void areCounted(Producer<String, String> producer, Consumer<String, String> consumer) { ... }
 * }
 * }</pre>
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(OttlaExtension.class)
public @interface OttlaTest {

    /**
     * The number of brokers in the cluster. Topics have up to three replicas. The bootstrap addresses name all brokers.
     */
    int brokers() default 1;

    /** Settings of each broker as in {@code server.properties}, each as {@code key=value}. */
    String[] properties() default {};

    /**
     * The broker's port on {@code localhost}; further brokers take the ports after it. With 0, each broker takes any
     * free port.
     */
    int port() default 0;

    /**
     * Whether each broker serves a schema registry, on a free port. Producers and consumers then get the setting {@code
     * schema.registry.url}.
     */
    boolean schemas() default false;

    /** Topics to create before the first test, each as {@code name} or {@code name:partitions}. */
    String[] topics() default {};
}
