package io.ottla.junit.spring;

import java.util.Map;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Limits the system property with a schema registry's URL to the test classes of that registry's context. Spring caches
 * the context, so the property would otherwise override the settings of later contexts.
 */
final class RegistryUrlScope implements TestExecutionListener {
    private static final String NAME = "ottlaSchemaRegistry";

    /** The cluster itself would be a second bean of the broker's type. */
    private record Registry(EmbeddedCluster cluster) {}

    /** Gives a context the URL for its whole life, with the precedence of a system property. */
    static void addTo(ConfigurableApplicationContext context, EmbeddedCluster cluster) {
        cluster.getCluster().schemaRegistryUrl().ifPresent(url -> {
            context.getBeanFactory().registerSingleton(NAME, new Registry(cluster));
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            String system = StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;
            if (sources.contains(system)) {
                sources.addBefore(system, new MapPropertySource(NAME, Map.of(EmbeddedCluster.REGISTRY_URL, url)));
            }
        });
    }

    /** A context that is not loaded yet sets the property when its brokers start. */
    @Override
    public void beforeTestClass(TestContext test) {
        clusterOf(test).ifPresent(EmbeddedCluster::setRegistryProperty);
    }

    @Override
    public void afterTestClass(TestContext test) {
        clusterOf(test).ifPresent(EmbeddedCluster::restoreRegistryProperty);
    }

    private static Optional<EmbeddedCluster> clusterOf(TestContext test) {
        boolean hasRegistry = EmbeddedOttlaContextCustomizerFactory.annotationOf(test.getTestClass()) != null
                && test.hasApplicationContext()
                && test.getApplicationContext().containsBean(NAME);
        return hasRegistry
                ? Optional.of(test.getApplicationContext()
                        .getBean(NAME, Registry.class)
                        .cluster())
                : Optional.empty();
    }
}
