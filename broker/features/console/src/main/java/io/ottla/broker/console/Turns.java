package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/** Runs the work for one user's pages, and limits how much of it runs at once. Any thread may call the methods. */
final class Turns {
    /** Virtual threads are not preempted. If all of a user's turns computed at once, other users' would wait for them. */
    private final Semaphore core = new Semaphore(1, true);

    /** For the same reason, limits the pages that read and sort all ACLs, users, quotas or settings. */
    private final Semaphore asking = new Semaphore(4, true);

    private final ClusterClient.Home home;
    private final SharedAnswers shared;

    Turns(ClusterClient.Home home, SharedAnswers shared) {
        this.home = home;
        this.shared = shared;
    }

    @FunctionalInterface
    interface Rendering {
        JsonObject of(View view) throws IOException, Refusal;
    }

    /** Returns a page that shows only the view's {@link Snapshot}. It is rendered once for each snapshot. */
    static byte[] seen(View view, String address, Rendering rendering) throws Exception {
        return view.snapshotPages().get(address, () -> rendering.of(view));
    }

    byte[] computed(View view, String address, Rendering rendering) throws Exception {
        return seen(view, address, seen -> alone(() -> rendering.of(seen)));
    }

    @FunctionalInterface
    interface Computation {
        JsonObject run() throws IOException, Refusal;
    }

    /** Renders a page that asks no broker, and so never gives up its thread. */
    JsonObject alone(Computation page) throws IOException, Refusal {
        core.acquireUninterruptibly();
        try {
            return page.run();
        } finally {
            core.release();
        }
    }

    /** Answers by asking the brokers, unless an answer to the same request is still kept. */
    byte[] asked(String address, Work work) throws Exception {
        return shared.get(address, () -> {
            asking.acquire();
            try {
                return asClient(work);
            } finally {
                asking.release();
            }
        });
    }

    @FunctionalInterface
    interface Work {
        JsonObject with(ClusterClient client) throws IOException, Refusal, InterruptedException;
    }

    JsonObject asClient(Work work) throws IOException, Refusal, InterruptedException {
        return asClient(ClusterClient.ANSWER_TIMEOUT_MS, work);
    }

    JsonObject asClient(int answerTimeoutMs, Work work) throws IOException, Refusal, InterruptedException {
        try (ClusterClient client = new ClusterClient(home, answerTimeoutMs)) {
            return work.with(client);
        }
    }
}
