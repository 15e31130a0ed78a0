package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.peer.PeerProbe;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** The bean about the requests that a node sends as a member of the quorum, and their responses. */
final class RaftChannelBean implements PeerProbe, Ticking {
    private final Count requests;
    private final Count responses;
    private final Count bytesOut;
    private final Count bytesIn;
    private final List<Count> all;

    private record Count(String name, LongAdder sum, Window window) {
        static Count of(String name, LongSupplier clockNs) {
            LongAdder sum = new LongAdder();
            return new Count(name, sum, new Window(sum::sum, clockNs));
        }
    }

    RaftChannelBean(LongSupplier clockNs) {
        requests = Count.of("request", clockNs);
        responses = Count.of("response", clockNs);
        bytesOut = Count.of("outgoing-byte", clockNs);
        bytesIn = Count.of("incoming-byte", clockNs);
        all = List.of(requests, responses, bytesOut, bytesIn);
    }

    Bean<?> bean() {
        Shape<RaftChannelBean> shape = new Shape<>();
        for (Count count : all) {
            shape = shape.with(count.name() + "-total", any -> count.sum().doubleValue())
                    .with(count.name() + "-rate", any -> count.window().perSecond());
        }
        return shape.bean("kafka.server:type=raft-channel-metrics", this);
    }

    @Override
    public void sent(int bytes) {
        requests.sum().increment();
        bytesOut.sum().add(bytes);
    }

    @Override
    public void received(int bytes) {
        bytesIn.sum().add(bytes);
    }

    @Override
    public void answered() {
        responses.sum().increment();
    }

    @Override
    public void tick() {
        all.forEach(count -> count.window().tick());
    }
}
