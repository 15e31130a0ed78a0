package io.ottla.junit.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;

/**
 * Gives an {@link EmbeddedCluster} the type of one of Spring Kafka's broker classes. The proxy is a subclass whose
 * constructor never runs. It passes each call to the cluster's method with the same signature.
 */
record BrokerProxy(EmbeddedCluster cluster) implements MethodInterceptor {
    private static final List<String> CLASSES = List.of(
            "org.springframework.kafka.test.EmbeddedKafkaKraftBroker",
            "org.springframework.kafka.test.EmbeddedKafkaZKBroker");

    /** The implementations of {@code EmbeddedKafkaBroker} in the project's version of Spring Kafka. */
    static Stream<Class<?>> springClasses() {
        ClassLoader loader = BrokerProxy.class.getClassLoader();
        return CLASSES.stream()
                .filter(name -> ClassUtils.isPresent(name, loader))
                .map(name -> ClassUtils.resolveClassName(name, loader));
    }

    /** Returns the cluster itself if it has this type, and else a proxy. */
    static Object as(Class<?> type, EmbeddedCluster cluster) {
        if (type.isInstance(cluster)) {
            return cluster;
        }
        if (!ClassUtils.isPresent("kafka.server.KafkaConfig", type.getClassLoader())) {
            throw new IllegalStateException("the class " + type.getSimpleName() + " cannot load without Kafka's"
                    + " broker, so remove the exclusions from the dependency spring-kafka-test");
        }
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setOpaque(true);
        factory.addAdvice(new BrokerProxy(cluster));
        return factory.getProxy(type.getClassLoader());
    }

    @Override
    public Object invoke(MethodInvocation call) throws Throwable {
        Method called = call.getMethod();
        Method own =
                ClassUtils.getMethodIfAvailable(EmbeddedCluster.class, called.getName(), called.getParameterTypes());
        boolean isFluent = own != null && own.getReturnType() == EmbeddedCluster.class;
        if (own == null || !(isFluent || own.getReturnType() == called.getReturnType())) {
            throw new UnsupportedOperationException(called.getName() + "() needs ZooKeeper or the internals of Kafka's"
                    + " broker; use an admin client or OttlaControl instead");
        }
        Object result = AopUtils.invokeJoinpointUsingReflection(cluster, own, call.getArguments());
        return isFluent ? as(called.getReturnType(), cluster) : result;
    }
}
