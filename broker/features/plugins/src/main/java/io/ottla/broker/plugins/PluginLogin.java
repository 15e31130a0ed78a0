package io.ottla.broker.plugins;

import io.ottla.bridge.Bridge;
import io.ottla.bridge.PluginException;
import io.ottla.bridge.PluginLoader;
import io.ottla.bridge.PluginThreads;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslClient;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.TokenLogin;
import java.net.PasswordAuthentication;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** This node's logins at other nodes, with a token or password that a plug-in gives before each connection. */
public final class PluginLogin implements ClientLogin {
    private final LoginClasses classes;
    private final SaslMechanism mechanism;
    private final PluginThreads threads;

    /** Null until the first connection, and after {@link #stop}. */
    private final AtomicReference<Bridge.NodeLogin> running = new AtomicReference<>();

    /** Begins a login with the newest credentials; null before the first ones. */
    private volatile Function<RandomGenerator, SaslClient> clients;

    public PluginLogin(LoginClasses classes, SaslMechanism mechanism, List<String> namingKeys) {
        this.classes = classes;
        this.mechanism = mechanism;
        this.threads = PluginThreads.of(classes.given(), namingKeys);
    }

    @Override
    public SaslMechanism mechanism() {
        return mechanism;
    }

    @Override
    public void prepare() throws LoginException {
        try {
            clients = threads.call(mechanism, this::credentials);
        } catch (PluginException e) {
            throw new LoginException(e.getMessage());
        }
    }

    private Function<RandomGenerator, SaslClient> credentials() throws Exception {
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            byte[] message = login().tokenMessage();
            return random -> TokenLogin.clientSending(message);
        }
        PasswordAuthentication own = login().password();
        return new PasswordLogin(mechanism, new Credentials(own.getUserName(), new String(own.getPassword())))::client;
    }

    private Bridge.NodeLogin login() throws Exception {
        Bridge.NodeLogin known = running.get();
        if (known != null) {
            return known;
        }
        Bridge.NodeLogin made = PluginLoader.bridge().login(classes.given(), classes.listener(), mechanism.saslName());
        Bridge.NodeLogin earlier = running.compareAndExchange(null, made);
        if (earlier == null) {
            return made;
        }
        made.close();
        return earlier;
    }

    @Override
    public SaslClient client(RandomGenerator random) throws LoginException {
        if (clients == null) {
            throw new LoginException("this node has no credentials for its login");
        }
        return clients.apply(random);
    }

    @Override
    public void stop() {
        Optional.ofNullable(running.getAndSet(null)).ifPresent(threads::close);
    }

    @Override
    public String toString() {
        return mechanism.saslName();
    }
}
