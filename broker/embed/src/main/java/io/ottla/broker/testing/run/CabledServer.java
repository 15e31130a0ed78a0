package io.ottla.broker.testing.run;

import io.ottla.broker.net.AddressQuota;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.Crowd;
import io.ottla.broker.net.NetworkProbe;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.TrafficSource;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.HandlerCall;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.RequestProbe;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.WatchedPort;
import io.ottla.broker.refusal.Refusals;
import io.ottla.storage.budget.Sender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A real server whose requests, in both directions, pass a cable.
 *
 * @param calls gets the handlers, and returns the step behind the cable
 */
record CabledServer(Server real, Cable cable, Function<HandlerTable, HandlerCall> calls) implements Server {
    @Override
    public void recordIn(Refusals refusals) {
        real.recordIn(refusals);
    }

    @Override
    public TrafficSource countTraffic() {
        return real.countTraffic();
    }

    @Override
    public void reportTo(NetworkProbe network, RequestProbe requests) {
        real.reportTo(network, requests);
    }

    @Override
    public void serve(HandlerTable handlers, Authorizer authorizer, RequestQuota quota) {
        real.serve(handlers.calledBy(cable.before(calls.apply(handlers))), authorizer, quota);
    }

    @Override
    public PeerLoop loop() {
        return new Loop(real.loop(), cable);
    }

    @Override
    public PeerLoop loop(int index) {
        return new Loop(real.loop(index), cable);
    }

    @Override
    public PeerLoop catchUpLoop(int index) {
        return new Loop(real.catchUpLoop(index), cable);
    }

    @Override
    public List<BoundListener> listeners() {
        return real.listeners();
    }

    @Override
    public void enforce(AddressQuota quota) {
        real.enforce(quota);
    }

    @Override
    public void accept() {
        real.accept();
    }

    @Override
    public void refuseRequests(Optional<String> reason) {
        real.refuseRequests(reason);
    }

    @Override
    public void limit(ServerSettings.Connections connections) {
        real.limit(connections);
    }

    @Override
    public Optional<Sender> largestHolder() {
        return real.largestHolder();
    }

    @Override
    public List<Crowd> crowds() {
        return real.crowds();
    }

    @Override
    public void drain(Duration patience) throws InterruptedException {
        real.drain(patience);
    }

    @Override
    public void close() {
        real.close();
    }

    private record Loop(PeerLoop real, Cable cable) implements PeerLoop {
        @Override
        public PeerCalls open(PeerSettings settings, RandomGenerator random) {
            return cable.before(real.open(settings, random), real);
        }

        @Override
        public void execute(Runnable task) {
            real.execute(task);
        }

        @Override
        public void after(long delayMs, Runnable task) {
            real.after(delayMs, task);
        }

        @Override
        public long steadyMs() {
            return real.steadyMs();
        }

        @Override
        public WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange) {
            return real.watch(node, onChange);
        }
    }
}
