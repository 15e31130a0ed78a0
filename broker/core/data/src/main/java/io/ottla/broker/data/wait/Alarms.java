package io.ottla.broker.data.wait;

import java.util.HashMap;
import java.util.Map;

/**
 * The alarms that are set on keys, such as the partitions of one shard. Unlike a waiter in a {@link WaitingRoom}, an
 * alarm has no deadline, and outlives the request that has set it. It rings once. Owned by one thread.
 */
public final class Alarms<K> {
    /** There may be an alarm on each of very many partitions, so the alarms of a key form a linked list. */
    private final Map<K, Alarm> first = new HashMap<>();

    private int size;

    /** An alarm for one key. */
    public abstract static class Alarm {
        private Alarm next;
        private boolean isSet;

        /** True from {@link Alarms#set} until the alarm rings or is cleared. */
        protected final boolean isSet() {
            return isSet;
        }

        /** Called after each change of the key. Returns true if the alarm has rung. It must not set or clear alarms. */
        protected abstract boolean ringIfConcerned();
    }

    /** The number of alarms that are set. */
    public int size() {
        return size;
    }

    /** Sets an alarm that is not set. */
    public void set(K key, Alarm alarm) {
        if (alarm.isSet) {
            throw new IllegalStateException("is set already: " + alarm);
        }
        alarm.isSet = true;
        alarm.next = first.put(key, alarm);
        size++;
    }

    /** Removes an alarm that is set on {@code key}. */
    public void clear(K key, Alarm alarm) {
        Alarm before = null;
        for (Alarm other = first.get(key); other != alarm; other = other.next) {
            before = other;
        }
        unlink(key, before, alarm);
    }

    /** Tells the alarms of a key that it has changed, and removes those that ring. */
    public void changed(K key) {
        Alarm before = null;
        Alarm alarm = first.get(key);
        while (alarm != null) {
            Alarm next = alarm.next;
            if (alarm.ringIfConcerned()) {
                unlink(key, before, alarm);
            } else {
                before = alarm;
            }
            alarm = next;
        }
    }

    /** @param before null for the key's first alarm */
    private void unlink(K key, Alarm before, Alarm alarm) {
        if (before != null) {
            before.next = alarm.next;
        } else if (alarm.next != null) {
            first.put(key, alarm.next);
        } else {
            first.remove(key);
        }
        alarm.next = null;
        alarm.isSet = false;
        size--;
    }
}
