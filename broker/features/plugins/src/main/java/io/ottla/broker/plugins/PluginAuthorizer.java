package io.ottla.broker.plugins;

import io.ottla.bridge.HostedAuthorizer;
import io.ottla.bridge.PluginException;
import io.ottla.bridge.PluginThreads;
import io.ottla.broker.net.dispatch.UndecidedException;
import io.ottla.controller.ImageListener;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls an authorizer that is a plug-in, and keeps it informed of the cluster's ACLs. Each listener has threads of its
 * own, so that hanging calls for clients leave the listeners between nodes alone.
 */
public final class PluginAuthorizer implements ImageListener {
    private final HostedAuthorizer hosted;
    private final Supplier<PluginThreads> newThreads;
    private final Consumer<PluginException> onFatal;
    private final Map<String, PluginThreads> threads = new ConcurrentHashMap<>();

    /** Completes when the plug-in has the newest ACLs. Calls wait for it, so that a revoked right ends at once. */
    private volatile CompletableFuture<Void> informed = CompletableFuture.completedFuture(null);

    /** Owned by the controller's thread; null before the first image. */
    private AclBook acls;

    /** @param onFatal called if the plug-in does not take a change of the ACLs. It is never asked again */
    public PluginAuthorizer(
            HostedAuthorizer hosted, Supplier<PluginThreads> newThreads, Consumer<PluginException> onFatal) {
        this.hosted = hosted;
        this.newThreads = newThreads;
        this.onFatal = onFatal;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        AclBook newest = after.security().acls();
        if (newest != acls) {
            acls = newest;
            CompletableFuture<Void> earlier = informed;
            informed = earlier.thenRunAsync(() -> inform(newest), Thread::startVirtualThread);
        }
    }

    private void inform(AclBook newest) {
        try {
            newThreads.get().start(Executors.callable(() -> hosted.follow(newest.byId())));
        } catch (PluginException e) {
            onFatal.accept(e);
            throw e;
        }
    }

    <T> T call(String listener, Object subject, Function<HostedAuthorizer, T> work) {
        try {
            return threads.computeIfAbsent(listener, any -> newThreads.get()).call(subject, () -> {
                informed.get();
                return work.apply(hosted);
            });
        } catch (PluginException e) {
            throw new UndecidedException(e.error(), e.getMessage());
        }
    }
}
