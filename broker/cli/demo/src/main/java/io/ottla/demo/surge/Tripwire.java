package io.ottla.demo.surge;

/** Causes a fault in the application's thread, once a number of further prices have been updated. For any thread. */
public final class Tripwire implements Runnable {
    private Runnable fault = () -> {};
    private int updatesLeft;

    public synchronized void arm(int updates, Runnable nextFault) {
        updatesLeft = updates;
        fault = nextFault;
    }

    /** Counts an update. */
    @Override
    public synchronized void run() {
        if (updatesLeft > 0 && --updatesLeft == 0) {
            fault.run();
        }
    }
}
