package io.ottla.junit;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.testing.OttlaControl;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Starts a broker or a cluster before the first test of a class, and closes it after the last test. Provides the
 * parameters that {@link OttlaTest} lists, such as a producer. Any thread of the tests may call {@link #broker}, {@link
 * #cluster} and {@link #bootstrapServers}.
 *
 * <p>Most tests need only the annotation {@link OttlaTest}. For settings that are known only at runtime, register this
 * extension in a static field:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final OttlaExtension KAFKA = new OttlaExtension().property("message.max.bytes", limit()).topic("orders", 3);
 * }</pre>
 */
public final class OttlaExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                AfterAllCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                TestInstancePostProcessor,
                ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(OttlaExtension.class);
    private static final int JAVA_MIN = 25;
    private static final String BROKER = "broker";
    private static final String CLIENTS = "clients of ";

    private BrokerPlan plan = BrokerPlan.PLAIN;
    private volatile OttlaCluster running;

    /** Sets a key of {@code server.properties}. */
    public OttlaExtension property(String key, String value) {
        plan = plan.withProperty(key, value);
        return this;
    }

    /** Sets the number of brokers, which form one cluster. The default is one. */
    public OttlaExtension brokers(int count) {
        plan = plan.withBrokers(count);
        return this;
    }

    /**
     * Sets the first broker's port on {@code localhost}. Further brokers take the next ports. By default, each broker
     * takes any free port.
     */
    public OttlaExtension port(int port) {
        plan = plan.withPort(port);
        return this;
    }

    /** Creates a topic before the first test. */
    public OttlaExtension topic(String name, int partitions) {
        plan = plan.withTopic(TopicPlan.parse(name + ":" + partitions));
        return this;
    }

    /** Lets each broker serve a schema registry, on a free port. */
    public OttlaExtension schemas() {
        plan = plan.withSchemas();
        return this;
    }

    /** The broker; in a cluster, the first broker that runs. Call this only while the tests of the class run. */
    public Ottla broker() {
        return cluster().anyBroker();
    }

    /** All brokers. A test can stop one and start it again. Call this only while the tests of the class run. */
    public OttlaCluster cluster() {
        OttlaCluster cluster = running;
        if (cluster == null) {
            throw new IllegalStateException("the broker runs only during the tests of the class");
        }
        return cluster;
    }

    /** Causes faults in the brokers. Call this only while the tests of the class run. */
    public OttlaControl control() {
        return cluster().control();
    }

    /** The addresses of all brokers for clients. Call this only while the tests of the class run. */
    public String bootstrapServers() {
        return cluster().bootstrapServers();
    }

    /** The value of {@code schema.registry.url} for clients. Call this only while the tests of the class run. */
    public String schemaRegistryUrl() {
        return RegistryUrls.of(cluster());
    }

    /**
     * Starts the brokers of a class that has one instance for all its tests. Other extensions, such as Spring's, prepare
     * that instance before {@link #beforeAll}, and may need the address. JUnit 5.8 has no other callback this early.
     */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestMethod().isEmpty() && hasOneInstance(context)) {
            beforeAll(context);
        }
        return ConditionEvaluationResult.enabled("Ottla disables no test");
    }

    private static boolean hasOneInstance(ExtensionContext context) {
        return context.getTestInstanceLifecycle().equals(Optional.of(TestInstance.Lifecycle.PER_CLASS));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (Runtime.version().feature() < JAVA_MIN) {
            throw new ExtensionConfigurationException("Ottla needs Java 25 or newer, so run the tests on such a JDK,"
                    + " for example with mvn test -Djvm=JDK/bin/java; your own code can stay on Java 17");
        }
        Owned there = context.getStore(NAMESPACE).get(BROKER, Owned.class);
        if (there == null || !there.owner().equals(context.getUniqueId())) {
            start(context);
        }
        RegistryUrls.setStaticFields(context.getRequiredTestClass(), () -> requiredCluster(context));
    }

    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) {
        RegistryUrls.setFields(test, () -> clusterForNewInstance(context));
    }

    private OttlaCluster clusterForNewInstance(ExtensionContext context) {
        if (hasOneInstance(context)) {
            // With this lifecycle, JUnit makes the instance before it calls beforeAll. Conditions may be off.
            beforeAll(context);
        }
        return requiredCluster(context);
    }

    private void start(ExtensionContext context) {
        Optional<OttlaTest> annotation =
                AnnotationSupport.findAnnotation(context.getRequiredTestClass(), OttlaTest.class);
        if (annotation.isEmpty() && clusterFor(context).isPresent()) {
            // The nested class uses the broker of its outer class.
            return;
        }
        OttlaCluster cluster = annotation.map(BrokerPlan::of).orElse(plan).start();
        running = cluster;
        context.getStore(NAMESPACE).put(BROKER, new Owned(cluster, context.getUniqueId()));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        try {
            closeClients(context);
        } finally {
            Owned owned = context.getStore(NAMESPACE).get(BROKER, Owned.class);
            if (owned != null && owned.owner().equals(context.getUniqueId())) {
                context.getStore(NAMESPACE).remove(BROKER);
                // After a nested class, the field refers to the broker of the outer class again.
                running = clusterFor(context).orElse(null);
                owned.cluster().close();
            }
        }
    }

    /** Runs before the test's own clean-up, which a fault could hinder. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        clusterFor(context).ifPresent(cluster -> cluster.control().endFaults());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        closeClients(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameterContext, ExtensionContext context) {
        Class<?> type = parameterContext.getParameter().getType();
        return type == Ottla.class
                || type == OttlaCluster.class
                || type == OttlaControl.class
                || (type == String.class && parameterContext.isAnnotated(BootstrapServers.class))
                || (type == String.class && parameterContext.isAnnotated(SchemaRegistryUrl.class))
                || ClientTypes.contain(type.getName());
    }

    @Override
    public Object resolveParameter(ParameterContext parameterContext, ExtensionContext context) {
        OttlaCluster cluster = parameterContext.getDeclaringExecutable() instanceof Constructor<?>
                ? clusterForNewInstance(context)
                : requiredCluster(context);
        Parameter parameter = parameterContext.getParameter();
        if (parameter.getType() == Ottla.class) {
            return cluster.anyBroker();
        }
        if (parameter.getType() == OttlaCluster.class) {
            return cluster;
        }
        if (parameter.getType() == OttlaControl.class) {
            return cluster.control();
        }
        if (parameter.getType() == String.class) {
            return parameterContext.isAnnotated(SchemaRegistryUrl.class)
                    ? RegistryUrls.of(cluster)
                    : cluster.bootstrapServers();
        }
        String[] properties = parameterContext
                .findAnnotation(ClientProperties.class)
                .map(ClientProperties::value)
                .orElseGet(() -> new String[0]);
        AutoCloseable client = StockClients.create(parameter, cluster, KeysAndValues.parse(properties));
        clients(context).add(client);
        return client;
    }

    private static OttlaCluster requiredCluster(ExtensionContext context) {
        return clusterFor(context)
                .orElseThrow(() -> new ParameterResolutionException("no broker runs yet; it is started before the first"
                        + " test of a class, so a field with @RegisterExtension has to be static"));
    }

    private static Optional<OttlaCluster> clusterFor(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(BROKER, Owned.class))
                .map(Owned::cluster);
    }

    /** The clients that were created for this class or test, without those of outer classes. */
    private static OpenClients clients(ExtensionContext context) {
        String key = CLIENTS + context.getUniqueId();
        OpenClients open = context.getStore(NAMESPACE).get(key, OpenClients.class);
        if (open == null) {
            open = new OpenClients(new CopyOnWriteArrayList<>());
            context.getStore(NAMESPACE).put(key, open);
        }
        return open;
    }

    private static void closeClients(ExtensionContext context) {
        OpenClients open = context.getStore(NAMESPACE).remove(CLIENTS + context.getUniqueId(), OpenClients.class);
        if (open != null) {
            open.closeAll();
        }
    }

    /**
     * The brokers and the id of the class that they were started for. JUnit closes them if {@link #afterAll} is not
     * called, for example after a constructor has failed. JUnit before 5.13 needs {@code CloseableResource} for this.
     */
    @SuppressWarnings("deprecation")
    private record Owned(OttlaCluster cluster, String owner)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            cluster.close();
        }
    }

    private record OpenClients(List<AutoCloseable> clients) {
        void add(AutoCloseable client) {
            // The newest client is closed first.
            clients.add(0, client);
        }

        void closeAll() {
            IllegalStateException failed = null;
            for (AutoCloseable client : clients) {
                try {
                    client.close();
                } catch (Exception e) {
                    failed = failed == null ? new IllegalStateException("a client could not be closed") : failed;
                    failed.addSuppressed(e);
                }
            }
            if (failed != null) {
                throw failed;
            }
        }
    }
}
