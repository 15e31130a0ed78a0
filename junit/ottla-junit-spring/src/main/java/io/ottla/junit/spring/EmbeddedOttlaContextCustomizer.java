package io.ottla.junit.spring;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Starts the broker for a Spring test that has the annotation {@link EmbeddedOttla}. Adds the broker to the context
 * before any other bean is created. Customizers with the same annotation are equal, so Spring can share a context
 * between test classes.
 */
record EmbeddedOttlaContextCustomizer(EmbeddedOttla annotation) implements ContextCustomizer {

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
        UnaryOperator<String> placeholders = context.getEnvironment()::resolvePlaceholders;
        OttlaEmbeddedKafkaBroker broker = new OttlaEmbeddedKafkaBroker(
                annotation.count(),
                annotation.partitions(),
                Stream.of(annotation.topics()).map(placeholders).toArray(String[]::new));
        broker.kafkaPorts(ports())
                .adminTimeout(annotation.adminTimeout())
                .brokerProperties(properties(context, placeholders))
                .brokerListProperty(placeholders.apply(annotation.bootstrapServersProperty()));
        if (annotation.schemas()) {
            broker.schemas();
        }
        broker.afterPropertiesSet();
        if (!(context.getBeanFactory() instanceof DefaultSingletonBeanRegistry beans)) {
            broker.destroy();
            throw new IllegalStateException("cannot add a broker to this Spring context: " + context);
        }
        beans.registerSingleton(EmbeddedKafkaBroker.BEAN_NAME, broker);
        beans.registerDisposableBean(EmbeddedKafkaBroker.BEAN_NAME, broker);
        beans.registerSingleton(
                FaultsEndWithTest.CONTROL_BEAN, broker.getCluster().control());
        context.addBeanFactoryPostProcessor(new BootConnectionDetails(context, broker.getBrokersAsString()));
    }

    private int[] ports() {
        int first = annotation.port();
        return IntStream.range(0, annotation.count())
                .map(place -> first == 0 ? 0 : first + place)
                .toArray();
    }

    private Map<String, String> properties(ConfigurableApplicationContext context, UnaryOperator<String> placeholders) {
        Properties properties = new Properties();
        String location = placeholders.apply(annotation.brokerPropertiesLocation());
        try {
            if (!location.isBlank()) {
                Resource resource = context.getResource(location);
                try (InputStream in = resource.getInputStream()) {
                    properties.load(in);
                }
            }
            for (String line : annotation.brokerProperties()) {
                properties.load(new StringReader(line));
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the broker's properties from " + location, e);
        }
        Map<String, String> resolved = new LinkedHashMap<>();
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            resolved.put(placeholders.apply(key), placeholders.apply(properties.getProperty(key)));
        }
        return resolved;
    }
}
