package io.ottla.junit.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.aot.DisabledInAotMode;

/**
 * Starts Ottla for a Spring test, in place of {@code @EmbeddedKafka}. The context has the bean {@code embeddedKafka} of
 * type {@code EmbeddedKafkaBroker}. The broker runs as long as the context. Spring may reuse the context for other test
 * classes with the same configuration. The bean {@code ottlaControl} of type {@code OttlaControl} causes faults.
 *
 * <p>A JUnit class without a Spring context has a broker of its own, and gets both types as parameters.
 *
 * <p>The addresses of all brokers are in the system properties {@code spring.embedded.kafka.brokers} and {@link
 * #bootstrapServersProperty()}. All strings in the annotation may have Spring's placeholders, such as {@code ${name}}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@DisabledInAotMode
@ExtendWith(WithoutContextExtension.class)
public @interface EmbeddedOttla {

    /** The number of brokers in the cluster. The {@link #topics} have a replica on each broker. */
    @AliasFor("value")
    int count() default 1;

    /** The same as {@link #count}. */
    @AliasFor("count")
    int value() default 1;

    /**
     * The port of each broker; 0 is any free one. If one is busy, and {@code @EmbeddedKafka} would use KRaft and so
     * ignore them, the brokers take free ports.
     */
    int[] ports() default {0};

    /** The broker's port on {@code localhost}, or 0 for any free port. Further brokers take the ports after it. */
    int port() default 0;

    /** The number of partitions of new topics. */
    int partitions() default 2;

    /**
     * Whether each broker serves a schema registry, on a free port. The system property {@code
     * spring.kafka.properties.schema.registry.url} then has the URLs while the test class runs, and Spring Boot gives
     * them to all clients.
     */
    boolean schemas() default false;

    /** Topics to create when the broker starts. */
    String[] topics() default {};

    /** Settings of the broker as in {@code server.properties}, each as {@code key=value}. */
    String[] brokerProperties() default {};

    /**
     * A resource with more settings, such as {@code classpath:broker.properties}. {@link #brokerProperties()} override
     * them.
     */
    String brokerPropertiesLocation() default "";

    /** The system property that gets the broker's address. The default is the one that Spring Boot reads. */
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";

    /** The longest time for the creation of topics, in seconds. */
    int adminTimeout() default 10;

    /** Has no effect: a broker that stops always hands over its partitions. */
    boolean controlledShutdown() default false;

    /** Matters only for busy {@link #ports}, since Ottla always uses KRaft. */
    boolean kraft() default false;

    /** Has no effect: there is no ZooKeeper. */
    int zookeeperPort() default 0;

    /** Has no effect: there is no ZooKeeper. */
    int zkConnectionTimeout() default 18_000;

    /** Has no effect: there is no ZooKeeper. */
    int zkSessionTimeout() default 18_000;
}
