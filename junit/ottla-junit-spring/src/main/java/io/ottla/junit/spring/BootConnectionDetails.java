package io.ottla.junit.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Adds a bean of Spring Boot's type {@code KafkaConnectionDetails} to a context that has none, such as a test slice.
 * The bean is a proxy, since Boot is optional, and its versions 3 and 4 have that interface in different packages.
 *
 * <p>Runs when all beans are defined, so it never displaces Boot's own bean. Only that one follows the test's
 * properties, such as the security protocol.
 */
record BootConnectionDetails(String addresses) implements BeanFactoryPostProcessor, InvocationHandler {
    private static final List<String> INTERFACES = List.of(
            "org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails",
            "org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails");

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        INTERFACES.stream()
                .filter(name -> ClassUtils.isPresent(name, loader))
                .findFirst()
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .filter(type -> beans.getBeanNamesForType(type, true, false).length == 0)
                .ifPresent(type -> beans.registerSingleton(
                        "ottlaConnectionDetails", Proxy.newProxyInstance(loader, new Class<?>[] {type}, this)));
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
