package io.ottla.bench.soak.load;

/** Writes to several partitions in each transaction. It aborts some, and leaves some open when its life ends. */
final class TransactionalWriter implements Workload {
    private final Stage stage;

    TransactionalWriter(Stage stage) {
        this.stage = stage;
        stage.lasting(Topic.PLAIN);
        stage.lasting(Topic.TIERED);
    }

    @Override
    public void live(Life life) throws InterruptedException {
        try (Sender sender = Sender.transactional(stage, life)) {
            while (life.goesOnAfter(700)) {
                sender.begin();
                for (int left = life.random().nextInt(2, 8); left > 0; left--) {
                    var unused = sender.send(life.pick(Topic.WRITTEN));
                }
                // The pause lets faults strike open transactions. The next life, or the timeout, aborts one that stays.
                if (!life.goesOnAfter(700)) {
                    return;
                }
                sender.end(!life.oneIn(4));
                life.progressed();
            }
        }
    }
}
