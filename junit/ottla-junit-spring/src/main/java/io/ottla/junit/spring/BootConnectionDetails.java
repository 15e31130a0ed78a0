package io.ottla.junit.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Gives Spring Boot the brokers' addresses as a bean of its type {@code KafkaConnectionDetails}. The bean is a proxy,
 * since Boot is optional, and its versions 3 and 4 have that interface in different packages.
 */
record BootConnectionDetails(ApplicationContext context, String addresses)
        implements BeanDefinitionRegistryPostProcessor, InvocationHandler {
    private static final List<String> INTERFACES = List.of(
            "org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails",
            "org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails");

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (!hasOwnConnection(context.getEnvironment())) {
            INTERFACES.stream()
                    .filter(name -> ClassUtils.isPresent(name, context.getClassLoader()))
                    .findFirst()
                    .ifPresent(name -> registry.registerBeanDefinition(
                            "ottlaConnectionDetails",
                            definition(ClassUtils.resolveClassName(name, context.getClassLoader()))));
        }
    }

    /** True if properties say how to connect. With the bean, Boot would ignore them. */
    private boolean hasOwnConnection(Environment environment) {
        Stream<String> ofOneClient = Stream.of("consumer.", "producer.", "admin.", "streams.")
                .flatMap(client -> Stream.of("bootstrap-servers", "bootstrap-servers[0]", "ssl.bundle")
                        .map(client::concat));
        return !addresses.equals(environment.getProperty("spring.kafka.bootstrap-servers"))
                || Stream.concat(ofOneClient, Stream.of("ssl.bundle"))
                        .map("spring.kafka."::concat)
                        .anyMatch(environment::containsProperty);
    }

    private <T> RootBeanDefinition definition(Class<T> type) {
        var definition = new RootBeanDefinition(
                type, () -> type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this)));
        // The application's own bean of this type takes precedence.
        definition.setFallback(true);
        return definition;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "getBootstrapServers" -> List.of(addresses.split(",", -1));
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "Ottla at " + addresses;
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
    }
}
