package io.ottla.broker.plugins.wiring;

import io.ottla.bridge.Bridge;
import io.ottla.bridge.HostedAuthorizer;
import io.ottla.bridge.PluginException;
import io.ottla.bridge.PluginLoader;
import io.ottla.bridge.PluginThreads;
import io.ottla.bridge.PolicedController;
import io.ottla.bridge.PrincipalBuilder;
import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.Security;
import io.ottla.broker.control.link.ForwardedApis;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Gatekeeper;
import io.ottla.broker.part.Node;
import io.ottla.broker.plugins.BuiltPrincipals;
import io.ottla.broker.plugins.PluginAuthorizer;
import io.ottla.broker.plugins.PluginGate;
import io.ottla.broker.plugins.PluginMechanism;
import io.ottla.broker.security.sasl.HostedMechanism;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslLogins;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.image.ListenerEndpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Starts a node's plug-ins, and puts them in the way of its requests. Used on the thread that starts the node. */
final class PluginPart implements BrokerPart, Gatekeeper {
    private final Node node;
    private final Map<String, String> given;
    private final Map<String, BuiltPrincipals> builders = new HashMap<>();
    private final Map<String, Map<SaslMechanism, HostedMechanism>> mechanisms = new HashMap<>();
    private final Optional<Bridge.Policies> policies;
    private final Optional<HostedAuthorizer> hosted;
    private Optional<Broker> broker = Optional.empty();
    private Optional<PluginAuthorizer> authorizer = Optional.empty();
    private CompletableFuture<Void> ready = CompletableFuture.completedFuture(null);

    /** Makes and configures all plug-ins, so that a broken one stops the start before anything is written. */
    PluginPart(Node node) {
        this.node = node;
        this.given = node.settings().configs().given();
        List<String> policyKeys = ForeignClasses.policies(given);
        policies = node.settings().node().isController() && !policyKeys.isEmpty()
                ? Optional.of(open(
                        PluginThreads.of(given, policyKeys),
                        () -> PluginLoader.bridge().policies(given)))
                : Optional.empty();
        hosted = ForeignClasses.hasAuthorizer(given)
                ? Optional.of(open(
                        threads(ForeignClasses.AUTHORIZER),
                        () -> PluginLoader.bridge().authorizer(given)))
                : Optional.empty();
        node.settings().network().listeners().forEach(this::prepare);
        node.settings().network().controllerListeners().forEach(this::prepare);
        node.hooks().guardClientsBy(this);
    }

    private void prepare(Listener listener) {
        String name = listener.name();
        LoginClasses classes = new LoginClasses(name, given);
        if (listener.security() instanceof Security.Sasl sasl) {
            for (SaslMechanism mechanism : sasl.logins().hosted()) {
                PluginThreads threads = threads(classes.server(mechanism).orElseThrow());
                var opened = open(threads, () -> PluginLoader.bridge().mechanism(given, name, mechanism.saslName()));
                mechanisms
                        .computeIfAbsent(name, any -> new EnumMap<>(SaslMechanism.class))
                        .put(mechanism, new PluginMechanism(opened, threads));
            }
        }
        classes.builder().map(this::threads).ifPresent(threads -> {
            Callable<PrincipalBuilder> maker =
                    start(threads, () -> PluginLoader.bridge().builders(given, name));
            threads.close(start(threads, maker));
            builders.put(
                    name,
                    new BuiltPrincipals(
                            maker, threads, listener.securityProtocol().authenticated()));
        });
    }

    private PluginThreads threads(String key) {
        return PluginThreads.of(given, List.of(key));
    }

    private <T extends AutoCloseable> T open(PluginThreads threads, Callable<T> maker) {
        T plugin = start(threads, maker);
        node.parts().add("A plug-in", () -> threads.close(plugin));
        return plugin;
    }

    private static <T> T start(PluginThreads threads, Callable<T> step) {
        try {
            return threads.start(step);
        } catch (PluginException e) {
            throw new BrokerStartException(e.getMessage(), e);
        }
    }

    @Override
    public void open(Broker opened) {
        broker = Optional.of(opened);
    }

    @Override
    public boolean mayBlock() {
        return true;
    }

    @Override
    public List<ListenAddress> withLogins(List<ListenAddress> addresses) {
        return addresses.stream()
                .map(address -> new ListenAddress(
                        address.name(),
                        address.host(),
                        address.port(),
                        address.isForBrokers(),
                        address.tls(),
                        address.logins().map(own -> ((SaslLogins) own).with(mechanismsOf(address.name())))))
                .toList();
    }

    @Override
    public Map<SaslMechanism, HostedMechanism> mechanismsOf(String listener) {
        return mechanisms.getOrDefault(listener, Map.of());
    }

    /** Starts the authorizer, and returns the controller that obeys the policies. */
    @Override
    public Controller attach(Controller controller, ControllerSettings settings) {
        if (hosted.isPresent()) {
            String betweenBrokers = node.settings().network().interBrokerListenerName();
            List<ListenerEndpoint> endpoints = new ArrayList<>();
            broker.ifPresent(own -> endpoints.addAll(own.network().endpointsToRegister()));
            endpoints.sort(Comparator.comparing(endpoint -> !endpoint.listener().equals(betweenBrokers)));
            if (!node.settings().network().controllerListeners().isEmpty()) {
                endpoints.addAll(settings.listeners());
            }
            Supplier<PluginThreads> threads = () -> threads(ForeignClasses.AUTHORIZER);
            ready = start(
                    threads.get(), () -> hosted.get().start(settings.clusterId(), node.id(), endpoints, controller));
            authorizer = Optional.of(new PluginAuthorizer(
                    hosted.get(),
                    threads,
                    failure -> node.fail(
                            new BrokerStartException("at a change of the ACLs, " + failure.getMessage(), failure))));
            controller.addListener(authorizer.get());
        }
        return policies.isEmpty()
                ? controller
                : new PolicedController(
                        controller, policies.get(), PluginThreads.of(given, ForeignClasses.policies(given)));
    }

    @Override
    public void awaitAuthorizer() throws TimeoutException, InterruptedException {
        node.progress().awaitPatiently(ready, "starting the authorizer " + given.get(ForeignClasses.AUTHORIZER));
    }

    @Override
    public Authorizer around(Authorizer builtIn) {
        return new PluginGate(builtIn, authorizer, Map.copyOf(builders), ForwardedApis::isForwarded);
    }
}
