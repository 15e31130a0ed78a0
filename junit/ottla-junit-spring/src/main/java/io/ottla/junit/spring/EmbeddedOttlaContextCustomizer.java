package io.ottla.junit.spring;

import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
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
        if (!(context.getBeanFactory() instanceof DefaultListableBeanFactory beans)) {
            throw new IllegalStateException("cannot add a broker to this Spring context: " + context);
        }
        EmbeddedCluster cluster = new AnnotatedCluster(annotation, context.getEnvironment(), context).prepare();
        beans.registerSingleton(EmbeddedKafkaBroker.BEAN_NAME, BrokerProxy.as(EmbeddedKafkaBroker.class, cluster));
        beans.registerDisposableBean(EmbeddedKafkaBroker.BEAN_NAME, cluster::destroy);
        BrokerProxy.springClasses().forEach(type -> {
            ObjectFactory<Object> onDemand = () -> BrokerProxy.as(type, cluster);
            beans.registerResolvableDependency(type, onDemand);
        });
        cluster.afterPropertiesSet();
        RegistryUrlScope.addTo(context, cluster);
        beans.registerSingleton(
                FaultsEndWithTest.CONTROL_BEAN, cluster.getCluster().control());
        context.addBeanFactoryPostProcessor(new BootConnectionDetails(cluster.getBrokersAsString()));
    }
}
