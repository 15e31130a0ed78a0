package io.ottla.junit.spring;

import io.ottla.broker.testing.OttlaControl;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ReflectionUtils;

/**
 * Runs the brokers of an {@link EmbeddedOttla} for a test class that has no Spring context. The class gets them as a
 * parameter, or from {@code EmbeddedKafkaCondition.getBroker()}. Its nested classes share them.
 */
final class WithoutContextExtension
        implements ExecutionCondition, BeforeAllCallback, AfterTestExecutionCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(WithoutContextExtension.class);

    /** Starts the brokers before JUnit creates the single instance of a class, whose constructor may need them. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty()
                && context.getTestInstanceLifecycle().equals(Optional.of(TestInstance.Lifecycle.PER_CLASS))) {
            beforeAll(context);
        }
        return ConditionEvaluationResult.enabled("@EmbeddedOttla disables no test");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        EmbeddedOttla annotation =
                AnnotatedElementUtils.findMergedAnnotation(context.getRequiredTestClass(), EmbeddedOttla.class);
        if (annotation == null
                || hasSpringContext(context)
                || running(context).map(Running::annotation).equals(Optional.of(annotation))) {
            return;
        }
        Requirements.check();
        EmbeddedCluster cluster =
                new AnnotatedCluster(annotation, new StandardEnvironment(), new DefaultResourceLoader()).prepare();
        context.getStore(NAMESPACE)
                .put(
                        Running.class,
                        new Running(annotation, cluster, brokerOfThread().get()));
        brokerOfThread().set(BrokerProxy.as(EmbeddedKafkaBroker.class, cluster));
        cluster.afterPropertiesSet();
    }

    private static boolean hasSpringContext(ExtensionContext context) {
        return AnnotationSupport.findRepeatableAnnotations(context.getElement(), ExtendWith.class).stream()
                        .flatMap(extensions -> Stream.of(extensions.value()))
                        .anyMatch(SpringExtension.class::isAssignableFrom)
                || context.getParent()
                        .filter(WithoutContextExtension::hasSpringContext)
                        .isPresent();
    }

    /** The variable that {@code EmbeddedKafkaCondition.getBroker()} reads. Spring Kafka has no setter for it. */
    @SuppressWarnings("unchecked")
    private static ThreadLocal<Object> brokerOfThread() {
        Field field = ReflectionUtils.findField(EmbeddedKafkaCondition.class, null, ThreadLocal.class);
        // With a version that hides the variable, parameters still work.
        return field != null && field.trySetAccessible()
                ? (ThreadLocal<Object>) ReflectionUtils.getField(field, null)
                : new ThreadLocal<>();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        running(context)
                .ifPresent(running -> running.cluster().getCluster().control().endFaults());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return running(context).isPresent()
                && !hasSpringContext(context)
                && (type == OttlaControl.class || EmbeddedKafkaBroker.class.isAssignableFrom(type));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        EmbeddedCluster cluster = running(context).orElseThrow().cluster();
        return type == OttlaControl.class ? cluster.getCluster().control() : BrokerProxy.as(type, cluster);
    }

    private static Optional<Running> running(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(Running.class, Running.class));
    }

    /**
     * JUnit closes this after the class. Before 5.13, it needs {@code CloseableResource} for that.
     *
     * @param outerBroker the broker of the outer class, or null
     */
    @SuppressWarnings("deprecation")
    private record Running(EmbeddedOttla annotation, EmbeddedCluster cluster, Object outerBroker)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            brokerOfThread().set(outerBroker);
            cluster.destroy();
        }
    }
}
